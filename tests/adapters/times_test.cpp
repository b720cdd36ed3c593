#include "adapters/table/times.hpp"

#include <gtest/gtest.h>

#include <vector>

namespace clio::table {
namespace {

struct Read {
  std::string wrong;
  std::vector<std::optional<Time>> times;
};

Read read_times(const std::vector<std::string>& texts) {
  Times times;
  Read all;
  for (const std::string& text : texts) {
    if (!times.look(text)) all.wrong += "no time: " + text;
  }
  if (all.wrong.empty()) all.wrong = times.settle();
  for (const std::string& text : texts) all.times.push_back(all.wrong.empty() ? times.of(text) : std::nullopt);
  return all;
}

std::vector<std::optional<Time>> times_of(const std::vector<std::string>& texts) {
  const Read all = read_times(texts);
  EXPECT_EQ(all.wrong, "");
  return all.times;
}

using Expected = std::vector<std::optional<Time>>;

TEST(Times, KeepWholeNumbersAndScaleFractions) {
  EXPECT_EQ(times_of({"5", "-3", "9223372036854775807"}), (Expected{5, -3, 9223372036854775807}));
  EXPECT_EQ(times_of({"0.0", "5.0", "7"}), (Expected{0, 5, 7}));
  EXPECT_EQ(times_of({"0.25", "-1.5", "2", "1e-2"}), (Expected{25, -150, 200, 1}));
  EXPECT_EQ(times_of({"0,5", "1,25"}), (Expected{50, 125}));
}

TEST(Times, ReadThousandsThatStandApart) {
  EXPECT_EQ(times_of({"1,001,000", "13,250"}), (Expected{100100000, 1325000}));
  EXPECT_EQ(times_of({"1.001.000", "998.500"}), (Expected{10010000, 9985000}));
  EXPECT_EQ(times_of({"1'001", "7", "1 002", "1\u202f003"}), (Expected{1001, 7, 1002, 1003}));
  EXPECT_EQ(read_times({"1.001,5", "7"}).wrong, "");
  EXPECT_FALSE(Times().look("1,00,000"));
}

TEST(Times, ReadUnitsBehindNumbers) {
  EXPECT_EQ(times_of({"1ms", "2.5ms", "850\u00b5s"}), (Expected{10000, 25000, 8500}));
  EXPECT_FALSE(Times().look("5 apples"));
}

TEST(Times, ReadSecondsInSeveralUnits) {
  EXPECT_EQ(times_of({"900ms", "1.5s", "1m2.5s", "2h0m0s"}), (Expected{9000, 15000, 625000, 72000000}));
  EXPECT_EQ(times_of({"0 days 00:00:00.001000", "0 days 00:01:00", "1 day, 0:00:01"}), (Expected{1, 60000, 86401000}));
}

TEST(Times, KeepTheOrderWhereDigitsDoNotFit) {
  EXPECT_EQ(times_of({"0.30000000000000004", "0.3", "-0.30000000000000004"}), (Expected{300000000, 300000000, -300000001}));
  const Expected far = times_of({"1234567890123456.789", "1234567890123456.78", "1234567890123457"});
  EXPECT_GE(far[0], far[1]);
  EXPECT_LT(far[0], far[2]);
}

TEST(Times, PutUnitsOnOneScale) {
  Times times;
  EXPECT_TRUE(times.look("1", 3));
  EXPECT_TRUE(times.look("1500", 6));
  EXPECT_EQ(times.settle(), "");
  EXPECT_EQ(times.of("1", 3), 1000);
  EXPECT_EQ(times.of("1500", 6), 1500);
}

TEST(Times, ReadOneMomentInAllSpellings) {
  const Time second = 1'000'000'000, moment = 1714564800 * second;
  for (const char* text : {"2024-05-01T12:00:00Z", "2024-05-01T12:00:00.000000Z", "2024-05-01 14:00:00+02:00", "2024-05-01T06:30:00-0530",
                           "2024-05-01 12:00:00 UTC", "20240501T120000Z", "2024-05-01 12:00:00 +0000 UTC m=+0.01",
                           "2024-05-01T14:00:00+02:00[Europe/Berlin]", "01/May/2024:12:00:00 +0000", "Wed, 01 May 2024 12:00:00 GMT"}) {
    EXPECT_EQ(times_of({text}), Expected{moment}) << text;
  }
  for (const char* text : {"2024-05-01 12:00:00", "2024/05/01 12:00:00", "01.05.2024 12:00:00", "1 May 2024 12:00:00",
                           "May 1, 2024 12:00:00 PM", "Wed May  1 12:00:00 2024", "2024-05-01 12:00"}) {
    EXPECT_EQ(times_of({text}), Expected{moment}) << text;
  }
  EXPECT_EQ(times_of({"2024-05-01T12:00:00,25Z"}), Expected{moment + second / 4});
  EXPECT_EQ(times_of({"00:00:01.5", "12:00:00 AM"}), (Expected{second * 3 / 2, 0}));
}

TEST(Times, TellDayAndMonthByTheWholeFile) {
  EXPECT_EQ(times_of({"5/1/2024 00:00:00", "5/31/2024 00:00:00"})[0], times_of({"2024-05-01 00:00:00"})[0]);
  EXPECT_EQ(times_of({"1/5/2024 00:00:00", "31/5/2024 00:00:00"})[0], times_of({"2024-05-01 00:00:00"})[0]);
  EXPECT_EQ(
      read_times({"1/5/2024 00:00:00", "2/5/2024 00:00:00"}).wrong,
      "found the dates 1/5/2024 and 2/5/2024, where the day cannot be distinguished from the month; expected dates such as 2024-05-31");
  EXPECT_EQ(read_times({"1/5/2024 00:00:00", "1/5/2024 00:00:01"}).wrong, "");
}

TEST(Times, RefuseWhatCannotBeTold) {
  EXPECT_TRUE(read_times({"1", "2024-05-01T12:00:00Z"}).wrong.starts_with("found both numbers and dates"));
  EXPECT_TRUE(read_times({"2024-05-01T12:00:00", "2024-05-01T12:00:00Z"}).wrong.starts_with("found times with and without a time zone"));
  EXPECT_TRUE(
      read_times({"2024-05-01 12:00:00 CET", "2024-05-01 12:00:00 CEST"}).wrong.starts_with("found times in the zones CET and CEST"));
  EXPECT_TRUE(read_times({"1.71E+12"}).wrong.starts_with("found the time 1.71E+12, which a spreadsheet has rounded"));
  EXPECT_TRUE(read_times({"999", "1,000"}).wrong.starts_with("found the time 1,000, where the comma"));
  EXPECT_TRUE(read_times({"23:59:59", "00:00:01"}).wrong.starts_with("found times of day that go back"));
  for (const char* text :
       {"", "now", "12:30", "34:12.5", "2024-05-01", "2024-13-01 00:00:00", "1-2", "0x10", "1 2", "may", "25:00:00", "--5", "1e", "."})
    EXPECT_FALSE(Times().look(text)) << text;
}

TEST(IsoDates, MeanTheSameOnTheFastPath) {
  for (const std::string day : {"1899-12-31", "1969-12-31", "2024-02-29", "2023-02-29", "2199-12-31", "2024-13-01", "20x4-01-01"}) {
    for (const std::string time : {"T00:00:00", " 23:59:59.5", "T12:34:60", "T01:02:03.123456789", "T01:02:03.1234567891", "T01:02:03."}) {
      for (const std::string zone : {"", "Z", "+05:30", "-17:59", "+18:01", "+0100", "+01:x0"}) {
        const std::string date = std::string(day).append(time).append(zone), general = date + " m=+1";  // Go's suffix is ignored
        EXPECT_EQ(form_of_time(general), TimeForm::other);
        EXPECT_EQ(read_times({date}).times, read_times({general}).times) << date;
      }
    }
  }
  EXPECT_EQ(form_of_time("2024-05-31T12:00:00.25Z"), TimeForm::iso_with_zone);
  EXPECT_EQ(form_of_time("2024-05-31 12:00:00"), TimeForm::iso_without_zone);
}

}  // namespace
}  // namespace clio::table
