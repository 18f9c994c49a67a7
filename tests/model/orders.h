#pragma once

#include "ledger/governance/genesis.h"
#include "ledger/log/block.h"
#include "tests/model/act.h"
#include "tests/model/city.h"

#include <map>
#include <string>
#include <vector>

// Makes signed commands from acts. The same act always gives the same bytes.
namespace tanji::model {

// The account's id for a plain name: 32 digits for a user, the slug for a member.
std::string account_text(const std::string& name);

// The tag of the event, or of the interval's subject.
Tag tag_of(const Event& event, const CityMethod& method);

// The digests of the commands that opened proposals, by the name of the act.
using Digests = std::map<std::string, Hash>;

ledger::StoredCommand command_of(const Act& act, const Hash& chain, const Digests& digests = {});

// The genesis file of the city, and the commands that publish its documents.
ledger::Genesis city_genesis();
std::vector<ledger::StoredCommand> city_documents(const Hash& chain);

const SigningKey& key_of(std::string_view name);

}  // namespace tanji::model
