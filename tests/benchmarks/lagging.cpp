// clio-lagging: writes the history of a store with lagging replicas (tests/support/lagging_store.hpp) as JSON Lines, for lagging.py.
#include <cmath>
#include <cstdint>
#include <iostream>
#include <string>
#include <vector>

#include "adapters/format.hpp"
#include "tests/benchmarks/words.hpp"
#include "tests/support/lagging_store.hpp"

namespace clio::bench {
namespace {

using test::LaggingStore;

void set_option(LaggingStore& store, const std::string& option, const std::string& text) {
  using Store = LaggingStore::Replication;
  const std::map<std::string, Store> stores{
      {"primary", Store::primary}, {"sticky", Store::sticky}, {"causal", Store::causal}, {"lww", Store::lww}};
  const std::map<std::string, Object> objects{{"register", Object::register_},
                                              {"counter", Object::counter},
                                              {"queue", Object::queue},
                                              {"list", Object::list},
                                              {"set", Object::set}};
  const std::map<std::string, int*> counts{{"--ops", &store.operations},
                                           {"--clients", &store.clients},
                                           {"--keys", &store.keys},
                                           {"--values", &store.values},
                                           {"--lag", &store.lag}};
  if (option == "--store")
    store.replication = choice(option, text, stores);
  else if (option == "--object")
    store.object = choice(option, text, objects);
  else if (option == "--timeouts")
    store.timeouts = static_cast<int>(std::lround(100 * number<double>(option, text)));
  else if (option == "--seed")
    store.seed = number<std::uint64_t>(option, text);
  else
    *choice("an option", option, counts) = number<int>(option, text);
}

LaggingStore store_of(const std::vector<std::string>& words) {
  LaggingStore store;
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (words[i] == "--plant") {
      store.planted = true;
      continue;
    }
    if (++i == words.size()) fail(words[i - 1] + " needs a value");
    set_option(store, words[i - 1], words[i]);
  }
  if (store.operations == 0 || store.clients == 0 || store.keys == 0) fail("expected at least one operation, client and key");
  return store;
}

}  // namespace
}  // namespace clio::bench

int main(int count, char** words) try {
  const clio::History history = clio::test::lagging_history(clio::bench::store_of({words + 1, words + count}));
  return clio::format_named("native")->write(history, std::cout, {}).empty() ? 0 : 1;
} catch (const clio::bench::WrongArgument& wrong) {
  std::cerr << "clio-lagging: " << wrong.message << '\n';
  return 2;
}
