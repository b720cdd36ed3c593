// The fuzzers test readers, and are built without the engines. Here a model always holds, so that adapters/load/weighing.cpp goes on to
// read a table with the other meanings of its unknown words.
#include "checker/check.hpp"

namespace clio {

std::vector<Verdict> classify(const History& /*history*/, const CheckOptions& /*options*/) {
  return {{.model = &kLinearizable, .answer = Answer::satisfied}};
}

std::vector<Verdict> check(const History& history, std::span<const Model* const> /*models*/, const CheckOptions& options) {
  return classify(history, options);
}

}  // namespace clio
