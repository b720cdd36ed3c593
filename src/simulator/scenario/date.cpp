// Tested by tests/store/record_test.cpp.
#include "src/simulator/scenario/date.hpp"

#include <array>
#include <ctime>

namespace clio::run {
namespace {

constexpr Date kSecondsOfDay = 86'400;
constexpr Date kYear2000 = 946'684'800;
constexpr Date kYear2050 = 2'524'608'000;  // the simulator takes a deadline after 2055 for "never"
constexpr const char* kFormOfDay = "%Y-%m-%d";
constexpr const char* kFormOfSecond = "%Y-%m-%dT%H:%M:%SZ";

std::string date_in_form(Date date, const char* form) {
  const auto time = static_cast<std::time_t>(date);
  std::tm parts{};
  std::array<char, 32> text{};
  return {text.data(), std::strftime(text.data(), text.size(), form, gmtime_r(&time, &parts))};
}

}  // namespace

std::string text_of_date(Date date) { return date_in_form(date, date % kSecondsOfDay == 0 ? kFormOfDay : kFormOfSecond); }

std::optional<Date> date_named(std::string_view text) {
  if (text == "tomorrow") return (std::time(nullptr) / kSecondsOfDay + 1) * kSecondsOfDay;
  for (const char* form : {kFormOfDay, kFormOfSecond}) {
    std::tm parts{};
    if (strptime(std::string(text).c_str(), form, &parts) == nullptr) continue;
    const Date date = timegm(&parts);
    if (date >= kYear2000 && date < kYear2050 && date_in_form(date, form) == text) return date;  // 30 February reads back as March
  }
  return std::nullopt;
}

}  // namespace clio::run
