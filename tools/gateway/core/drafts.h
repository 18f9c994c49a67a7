// The examples of legal texts that `init` writes have blanks for recipients and periods. A consent
// to a text that still has one would be void.

#pragma once

#include "tools/gateway/core/gateway.h"

#include <filesystem>
#include <string_view>

namespace tanji::gateway {

bool is_draft(std::string_view text);
// Names the first blank or instruction that is left. REQUIRES: inside on_start().
void warn_of_draft(Gateway& gateway, const std::filesystem::path& file, std::string_view text);

}  // namespace tanji::gateway
