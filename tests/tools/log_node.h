#pragma once

#include "tests/tools/fake_node.h"
#include "tests/tools/small_log.h"

#include <string>

namespace tanji::tools {

// What a node with this log answers to somebody who follows its members. Status 404 for the rest.
FakeReply answer_of(const SmallLog& log, const std::string& target);

}  // namespace tanji::tools
