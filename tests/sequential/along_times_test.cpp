// The search along the recorded times, by itself. tests/oracle holds it against the reference.
#include "checker/engines/along_times.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "checker/validate/validate.hpp"
#include "tests/support/lagging_store.hpp"

namespace clio::test {
namespace {

/// Whether it finds an order, which then has to be right.
bool ordered_along_times(const History& history, Effort effort = Effort::brief) {
  std::vector<KeyId> keys;
  for (std::size_t k = 0; k < history.key_count(); ++k) keys.push_back(id_at<KeyId>(k));
  Budget budget{Limits{}};
  const auto order = order_along_times(BaseRelations(history), keys, effort, budget);
  if (order) {
    EXPECT_EQ(validate_witness(history, kSequential, *order), "");
  }
  return order.has_value();
}

TEST(AlongTimes, OrdersEveryObjectOfAStickyStore) {
  for (const Object object : {Object::register_, Object::counter, Object::queue, Object::list, Object::set}) {
    for (std::uint64_t seed = 1; seed <= 3; ++seed) {
      EXPECT_TRUE(ordered_along_times(lagging_history({.object = object, .operations = 300, .seed = seed})))
          << name_of(object) << ", seed " << seed;
    }
  }
}

}  // namespace
}  // namespace clio::test
