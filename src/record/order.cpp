// The text is words that each end with a zero byte: the scenario, the moments, and each setting's name and value.
//
// Tested by tests/servers/snapshots_test.cpp.
#include "src/record/order.hpp"

#include <sstream>

namespace clio {

std::string Order::text() const {
  std::string text = scenario + '\0';
  for (const run::Time moment : moments) text += std::to_string(moment) + ' ';
  text += '\0';
  for (const auto& [name, value] : settings) text.append(name).append(1, '\0').append(value).append(1, '\0');
  return text;
}

Order Order::read(std::istream& text) {
  Order order;
  std::string times;
  std::getline(std::getline(text, order.scenario, '\0'), times, '\0');
  std::istringstream numbers(times);
  for (run::Time moment = 0; numbers >> moment;) order.moments.push_back(moment);
  for (std::string name; std::getline(text, name, '\0');) std::getline(text, order.settings[name], '\0');
  return order;
}

}  // namespace clio
