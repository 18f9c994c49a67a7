#include "api/service/service.h"

namespace tanji::api {

Result<SignedCommandPtr> read_payload(ledger::Envelope envelope) {
    TRY_ASSIGN(auto payload, ledger::read_command(envelope.payload));
    return std::make_shared<const SignedCommand>(std::move(envelope), std::move(payload));
}

}  // namespace tanji::api
