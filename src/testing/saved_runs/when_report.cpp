// Tested by tests/testing/gate/debug_test.cpp.
#include "src/testing/saved_runs/when_report.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <ranges>
#include <span>

#include "checker/support/sort_and_unique.hpp"
#include "src/support/text/words.hpp"
#include "src/support/text/xml.hpp"
#include "src/testing/search/file_text.hpp"

namespace clio {
namespace {

constexpr std::size_t kMomentsMax = 16, kStepsBefore = 5, kStepsAfter = 2, kBarColumns = 10;

bool is_turn(const RunStep& step) { return step.kind != RunStep::Kind::log && step.kind != RunStep::Kind::call; }
std::string moment_text(run::Time at) { return decimals(static_cast<double>(at) / run::kMillisecond, 1) + " ms"; }
std::string right_aligned(const std::string& text, std::size_t width) {
  return std::string(width - std::min(width, text.size()), ' ') + text;
}

/// The first step at or after the moment.
std::size_t place_of(const std::vector<RunStep>& steps, run::Time at) {
  return static_cast<std::size_t>(std::ranges::partition_point(steps, [at](const RunStep& step) { return step.at < at; }) - steps.begin());
}

std::string last_turn(const std::vector<RunStep>& steps, run::Time at) {
  const auto before = std::span(steps).first(place_of(steps, at));
  const auto found = std::ranges::find_if(std::views::reverse(before), is_turn);
  return found == before.rend() ? "the start" : found->text;
}

/// The step that has made the failure certain: a fault if there is one, and else the nearest to that moment. A crash in
/// a sync is certain a little before it strikes.
const RunStep* decisive_step(const WhenReport& report) {
  constexpr run::Time kUnderWay = 10 * run::kMillisecond;
  if (!report.when.certain || !report.when.uncertain) return nullptr;
  const run::Time certain = *report.when.certain;
  const auto before = std::span(report.steps).first(place_of(report.steps, certain)),
             after = std::span(report.steps).subspan(before.size());
  const auto is_near = [&](const RunStep& step) {
    return step.kind == RunStep::Kind::fault && step.at >= *report.when.uncertain && step.at < certain + kUnderWay;
  };
  if (const auto fault = std::ranges::find_if(std::views::reverse(before), is_near); fault != before.rend()) return &*fault;
  if (const auto loss = std::ranges::find_if(after, is_near); loss != after.end() && loss->said.empty()) return &*loss;
  // A step before the uncertain moment has been tried, and was not enough.
  if (!before.empty() && (before.back().at >= *report.when.uncertain || after.empty())) return &before.back();
  return after.empty() ? nullptr : &after.front();
}

std::string need_of_faults(const run::When& when) {
  if (when.needs_no_fault) return "A run without faults also failed, so the failure needs no fault.";
  if (when.needed_faults.empty()) return "However, a run without any fault did not reproduce the failure.";
  return "However, some faults and choices apply to the whole run, so every branch has them. The run passes if you remove " +
         listed(when.needed_faults, "or", [](const std::string& name) { return "\"" + name + "\""; }) + ".";
}

std::string conclusion_of(const WhenReport& report) {
  const run::When& when = report.when;
  if (!when.certain) return "Even at the latest time that was tried, some branches passed. The failure was not certain until it appeared.";
  if (!when.uncertain) return "Every branch failed, even from the start. " + need_of_faults(when);
  const RunStep* const step = decisive_step(report);
  return "The failure became certain between " + moment_text(*when.uncertain) + " and " + moment_text(*when.certain) +
         (step == nullptr ? "." : ". At " + moment_text(step->at) + ", " + step->text);
}

/// What happened around that moment, one step a line. The decisive one is marked.
std::string surroundings(const WhenReport& report) {
  const RunStep* const decisive = decisive_step(report);
  if (decisive == nullptr) return "";
  const auto place = static_cast<std::size_t>(decisive - report.steps.data()), first = place - std::min(place, kStepsBefore);
  const auto is_of_fault = [](const RunStep& step) { return step.kind == RunStep::Kind::fault || step.kind == RunStep::Kind::healing; };
  std::size_t last_fault = place;
  while (last_fault > 0 && !is_of_fault(report.steps[last_fault])) --last_fault;
  std::string text;
  for (std::size_t i = std::min(first, last_fault); i < std::min(report.steps.size(), place + 1 + kStepsAfter); ++i) {
    const RunStep& step = report.steps[i];
    if (i >= first || is_of_fault(step))
      text += (i == place ? "> " : "  ") + right_aligned(moment_text(step.at), 11) + "  " + step.text + "\n";
  }
  return text;
}

std::string plot_of(const WhenReport& report) {
  constexpr std::size_t kRow = 22, kBar = 200;
  const std::string height = std::to_string(kRow * report.when.chances.size());
  std::string svg = R"(<svg role="img" aria-label="How often the failure still occurs" width="100%" height=")" + height +
                    R"(" font-size="13" fill="currentColor">)";
  std::size_t top = 0;
  for (const run::Chance& chance : report.when.chances) {
    const auto text = [&](const char* place, const std::string& words) {
      return std::string("<text ") + place + " y=\"" + std::to_string(top + 15) + "\">" + xml_escaped(words) + "</text>";
    };
    const auto bar = [&](std::size_t width, const char* paint) {
      return R"(<rect x="95" height="16" y=")" + std::to_string(top + 2) + "\" width=\"" + std::to_string(width) + "\" " + paint + "/>";
    };
    svg += text(R"(x="85" text-anchor="end")", moment_text(chance.at)) + bar(kBar, R"(opacity="0.12")") +
           bar(kBar * chance.failed / std::max<std::size_t>(1, chance.branches), R"(fill="#d1493f")") +
           text(R"(x="355" text-anchor="end")", std::to_string(chance.failed) + " of " + std::to_string(chance.branches)) +
           text(R"(x="370")", last_turn(report.steps, chance.at));
    top += kRow;
  }
  return svg + "</svg>";
}

}  // namespace

std::vector<run::Time> moments_to_branch(const std::vector<RunStep>& steps, run::Time end) {
  std::vector<run::Time> all{0, end + 1};
  for (const RunStep& step : steps) {
    if (is_turn(step) && step.at < end) all.push_back(step.at + 1);
  }
  sort_and_unique(all);
  if (all.size() <= kMomentsMax) return all;
  std::vector<run::Time> some(kMomentsMax);
  for (std::size_t i = 0; i < kMomentsMax; ++i) some[i] = all[i * (all.size() - 1) / (kMomentsMax - 1)];
  return some;
}

std::string WhenReport::text() const {
  std::string text = "Each row replays " + run +
                     " up to the time shown,\nand then tries several random continuations (branches).\n\n"
                     "       from  still fails          after\n";
  for (const run::Chance& chance : when.chances) {
    const std::size_t filled = kBarColumns * chance.failed / std::max<std::size_t>(1, chance.branches);
    text += right_aligned(moment_text(chance.at), 11) + "  " + std::string(filled, '#') + std::string(kBarColumns - filled, '.') +
            right_aligned(std::to_string(chance.failed) + " of " + std::to_string(chance.branches), 9) + "  " +
            last_turn(steps, chance.at) + "\n";
  }
  const std::string around = surroundings(*this);
  return text + "\n" + wrapped(conclusion_of(*this), 100, "") + "\n" + (around.empty() ? "" : "\n" + around);
}

std::string WhenReport::json() const {
  nlohmann::ordered_json json{{"clio_when", 1}, {"moments", nlohmann::json::array()}};
  for (const run::Chance& chance : when.chances) {
    json["moments"].push_back(
        {{"at_us", chance.at}, {"failed", chance.failed}, {"branches", chance.branches}, {"after", last_turn(steps, chance.at)}});
  }
  if (when.certain) json["certain_us"] = *when.certain;
  if (!when.needed_faults.empty()) json["needed_faults"] = when.needed_faults;
  if (const RunStep* const step = decisive_step(*this)) json["step"] = {{"at_us", step->at}, {"text", step->text}};
  return json.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

bool WhenReport::add_to_page(const std::filesystem::path& page) const {
  const std::string begin = "<section id=\"when\">", app = "<div id=\"app\">";
  std::string html = run::file_text(page);
  const std::size_t end = html.find(app), first = std::min(html.find(begin), end);
  if (end == std::string::npos) return false;
  html.replace(first, end - first,
               begin + "<h2>When did it go wrong?</h2><p>Each row replays " + xml_escaped(run) +
                   " up to the time shown, and then tries several random continuations (branches). The bar shows how often the failure "
                   "still occurs.</p>" +
                   plot_of(*this) + "<p>" + xml_escaped(conclusion_of(*this)) + "</p><pre>" +
                   xml_escaped(surroundings(*this), XmlPlace::element) + "</pre></section>\n");
  const std::filesystem::path partial = page.string() + ".partial";
  run::write_file(partial, html);
  std::filesystem::rename(partial, page);
  return true;
}

}  // namespace clio
