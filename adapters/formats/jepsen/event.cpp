#include "adapters/formats/jepsen/event.hpp"

#include <algorithm>
#include <array>

namespace clio::jepsen {
namespace {

struct FunctionName {
  std::string_view name;
  Function function;
};
constexpr std::array kFunctions{
    FunctionName{"read", Function::read},         FunctionName{"write", Function::write},
    FunctionName{"cas", Function::cas},           FunctionName{"delete", Function::erase},
    FunctionName{"add", Function::add},           FunctionName{"remove", Function::remove},
    FunctionName{"enqueue", Function::enqueue},   FunctionName{"dequeue", Function::dequeue},
    FunctionName{"drain", Function::drain},       FunctionName{"push", Function::push},
    FunctionName{"pop", Function::pop},           FunctionName{"append", Function::append},
    FunctionName{"acquire", Function::acquire},   FunctionName{"release", Function::release},
    FunctionName{"txn", Function::txn},           FunctionName{"transfer", Function::transfer},
    FunctionName{"get", Function::read},          FunctionName{"put", Function::write},
    FunctionName{"set", Function::write},         FunctionName{"broadcast", Function::broadcast},
    FunctionName{"dec", Function::subtract},      FunctionName{"decr", Function::subtract},
    FunctionName{"subtract", Function::subtract}, FunctionName{"decrement", Function::subtract},
    FunctionName{"final-read", Function::read},   FunctionName{"read-final", Function::read},
};

}  // namespace

Function function_named(std::string_view name) {
  const auto found = std::ranges::find_if(kFunctions, [&](const FunctionName& known) { return known.name == name; });
  return found == kFunctions.end() ? Function::other : found->function;
}

std::optional<Type> type_named(std::string_view name) {
  if (name == "invoke") return Type::invoke;
  if (name == "ok") return Type::ok;
  if (name == "fail") return Type::fail;
  if (name == "info") return Type::info;
  return std::nullopt;
}

Error error_named(std::string_view name) {
  if (name == "timeout" || name == "net-timeout" || name == "crash") return Error::indefinite;
  if (name == "precondition-failed") return Error::mismatch;
  if (name == "key-does-not-exist") return Error::missing_key;
  return Error::none;
}

Error error_of_code(std::int64_t code) {
  switch (code) {
    case 0:
    case 13: return Error::indefinite;
    case 20: return Error::missing_key;
    case 22: return Error::mismatch;
    default: return Error::none;
  }
}

}  // namespace clio::jepsen
