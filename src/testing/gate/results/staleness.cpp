// The least staleness bound of runs and cases. A bound is kept as text, because the runs of a command need not share a unit of time.
//
// Tested by tests/testing/gate/asynchronous_test.cpp.

#include "src/testing/gate/results/staleness.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <nlohmann/json.hpp>

#include "checker/history/duration.hpp"
#include "checker/measures/least_staleness.hpp"
#include "checker/wording/describe.hpp"
#include "checker/wording/rounded_time.hpp"
#include "src/support/json/members.hpp"

namespace clio::gate {
namespace {

constexpr std::array<std::string_view, 3> kKindsOfBound{"exact", "at-least", "none"};

/// In seconds, or in the history's own unit. Equal durations give the same number, however they are written.
double size_of(Duration duration) {
  for (; duration.digits != 0 && duration.digits % 10 == 0; duration.digits /= 10) ++duration.exponent;
  const auto digits = static_cast<double>(duration.digits);
  return duration.exponent < 0 ? digits / std::pow(10.0, -duration.exponent) : digits * std::pow(10.0, duration.exponent);
}

}  // namespace

std::optional<LeastBound> least_bound(const History& history, std::uint64_t seed, const Limits& limits) {
  const std::optional<LeastStaleness> measured = least_staleness(history, limits);
  if (!measured) return std::nullopt;
  LeastBound least{.seed = seed};
  switch (measured->outcome) {
    case LeastStaleness::Outcome::exact: break;
    case LeastStaleness::Outcome::undecided: least.kind = LeastBound::Kind::at_least; break;
    case LeastStaleness::Outcome::none: least.kind = LeastBound::Kind::none; break;
  }
  if (least.kind != LeastBound::Kind::none) least.bound = duration_text(measured->at_least, history.header().time_unit);
  if (measured->read != kNoOp) {
    least.read = describe(history, measured->read) + ", op " + std::to_string(index(history.id_in_file(measured->read)));
  }
  return least;
}

void add_run(std::optional<LeastBound>& all, const LeastBound& run) {
  if (all && all->kind == LeastBound::Kind::none) return;
  if (!all || run.kind == LeastBound::Kind::none) {
    all = run;
    return;
  }
  const std::optional<double> ratio = bound_ratio(all->bound, run.bound);
  const bool exact = ratio && all->kind == LeastBound::Kind::exact && run.kind == LeastBound::Kind::exact;
  if (ratio.value_or(0) > 1) all = run;
  all->kind = exact ? LeastBound::Kind::exact : LeastBound::Kind::at_least;
}

std::optional<double> bound_ratio(const std::string& before, const std::string& now) {
  const Duration was = duration_of(before).value(), is = duration_of(now).value();
  if (was.digits == 0) return is.digits == 0 ? 1 : std::numeric_limits<double>::infinity();
  if (is.digits != 0 && was.in_seconds != is.in_seconds) return std::nullopt;
  return size_of(is) / size_of(was);
}

std::optional<std::uint64_t> microseconds_of(const std::optional<LeastBound>& least) {
  if (!least || least->kind != LeastBound::Kind::exact) return std::nullopt;
  return bound_ratio("1us", least->bound).transform([](double ratio) { return static_cast<std::uint64_t>(std::llround(ratio)); });
}

std::string bound_text(const LeastBound& least) {
  if (least.kind == LeastBound::Kind::none) return "no bound";
  const bool is_lower = least.kind == LeastBound::Kind::at_least;
  const Duration bound = duration_of(least.bound).value();
  const Rounding rounding = is_lower ? Rounding::down : Rounding::up;
  return (is_lower ? "at least " : "") +
         (bound.in_seconds ? typable_time(bound.digits, {.exponent = bound.exponent}, rounding) : least.bound);
}

std::string bound_and_read_text(const LeastBound& least) {
  if (least.kind != LeastBound::Kind::none && least.bound == "0") return bound_text(least);
  return bound_text(least) + " (seed " + std::to_string(least.seed) + (least.read.empty() ? "" : ", " + least.read) + ")";
}

nlohmann::ordered_json least_bound_json(const LeastBound& least) {
  nlohmann::ordered_json json{{"kind", kKindsOfBound.at(static_cast<std::size_t>(least.kind))}};
  if (least.kind != LeastBound::Kind::none) {
    json["bound"] = least.bound;
    const Duration duration = duration_of(least.bound).value();
    if (duration.in_seconds || duration.digits == 0) json["seconds"] = size_of(duration);
  }
  json["seed"] = least.seed;
  if (!least.read.empty()) json["read"] = least.read;
  return json;
}

LeastBound read_least_bound(const nlohmann::ordered_json& json, const std::string& where) {
  Members members(json, where);
  const std::string kind = members.text("kind");
  const auto* const named = std::ranges::find(kKindsOfBound, kind);
  if (named == kKindsOfBound.end()) expected(members.path("kind"), kind, "exact, at-least or none");
  LeastBound least{.kind = static_cast<LeastBound::Kind>(named - kKindsOfBound.begin()),
                   .seed = static_cast<std::uint64_t>(members.number("seed", 0, std::numeric_limits<std::int64_t>::max())),
                   .read = members.text("read")};
  if (least.kind != LeastBound::Kind::none) least.bound = read_duration(members.required("bound"), members.path("bound"));
  return least;
}

std::string read_duration(const nlohmann::ordered_json& json, const std::string& where) {
  std::string text = json.is_string() ? json.get<std::string>() : shown(json);
  if (const Result<Duration, std::string> duration = duration_of(text); !duration) throw WrongMember{where + ": " + duration.error()};
  return text;
}

}  // namespace clio::gate
