#include "src/analysis/report/views_report.hpp"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>

#include "checker/models/judged_as.hpp"
#include "checker/wording/describe.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

constexpr std::size_t kShownViewsMax = 20, kShownInViewMax = 60;

bool holds_with_views(const Verdict& verdict) { return verdict.answer == Answer::satisfied && has_views(*verdict.model); }

/// What a read must see in a row that orders only writes.
std::string sight_text(const Model& model) {
  if (model == kReadYourWrites) return "In that order, a process never reads a write older than its own earlier writes";
  if (model == kMonotonicReads) return "In that order, a process never reads a write older than one that it has already read";
  if (model == kMonotonicWrites)
    return "Suppose that a process made write A and then write B. In the order shown, a process that has read B never reads a write older "
           "than A";
  if (model == kWritesFollowReads)
    return "Suppose that a process read write A and then made write B. In the order shown, a process that has read B never reads a write "
           "older than A";
  return "In that order, a read never returns a write older than the writes that causally precede the read";
}

}  // namespace

std::string views_heading(const ProcessViews& views) {
  const Model& model = *views.model;
  const std::vector<ProcessView>& all = views.witness.views;
  const auto serial = [](const ProcessView& view) { return view.serial; };
  std::string text;
  if (std::ranges::any_of(all, serial)) {
    text =
        "Each process orders its own operations and the writes that it has seen, so that each read returns the last preceding write of its "
        "key. ";
  }
  if (!std::ranges::all_of(all, serial)) {
    text += "A line \"WRITES for READS\" shows an order of the writes that explains those reads; the model does not order reads. " +
            sight_text(model) + ". ";
  }
  if (std::ranges::adjacent_find(all, [](const ProcessView& a, const ProcessView& b) { return a.process == b.process; }) != all.end()) {
    text += "The model lets each read have its own order, so a process may have several lines. ";
  }
  return text +
         (model.extends == Base::causal ? "All orders respect causal order." : "All orders preserve the order of each process's writes.");
}

namespace {

/// Sets operations in lines, and breaks a line only between two of them.
class ViewLines {
 public:
  ViewLines(const History& history, std::size_t width) : history_(history), width_(width) {
    std::map<std::uint64_t, OpId> first;
    for (std::size_t i = 0; i < history.size(); ++i) {
      const auto op = id_at<OpId>(i);
      if (history.kind(op) == Kind::read || history.status(op) == Status::fail) continue;
      repeats_ = !first.emplace(packed(history.key(op), history.value(op)), op).second;
      if (repeats_) break;
    }
  }

  void begin(const std::string& label, std::size_t label_width) {
    text_ += (text_.empty() ? "    " : "\n    ") + padded(label + ":", label_width + 1);
    column_ = indent_ = std::max(columns(label), label_width) + 5;
  }

  void add(const std::string& word) {
    if (column_ > indent_ && column_ + 1 + columns(word) > width_) {
      text_ += "\n" + std::string(indent_, ' ');
      column_ = indent_;
    }
    text_ += " " + word;
    column_ += 1 + columns(word);
  }

  /// A value names its write, unless some value is written twice. Then writes of other processes carry their process.
  void add(std::span<const OpId> operations, std::optional<ProcessId> viewer) {
    if (operations.empty()) add("(no write)");
    for (const OpId op : operations.first(std::min(operations.size(), kShownInViewMax))) {
      const std::string process = describe(history_, history_.process(op));
      const std::string operation = describe(history_, op).substr(process.size() + 1);
      add(printable(repeats_ && viewer != history_.process(op) ? operation + " (" + process + ")" : operation));
    }
    if (operations.size() > kShownInViewMax)
      add("and " + std::to_string(operations.size() - kShownInViewMax) + " more, which --json lists");
  }

  [[nodiscard]] std::string text() const { return text_ + "\n"; }

 private:
  const History& history_;
  std::size_t width_, column_ = 0, indent_ = 0;
  bool repeats_ = false;
  std::string text_;
};

std::string model_views_text(const History& history, const ProcessViews& views, const TextOptions& options) {
  const std::span<const ProcessView> all = views.witness.views, shown = all.first(std::min(all.size(), kShownViewsMax));
  const auto label = [&](const ProcessView& view) { return printable(describe(history, view.process)); };
  std::size_t label_width = 0;
  for (const ProcessView& view : shown) label_width = std::max(label_width, columns(label(view)));
  ViewLines lines(history, options.width);
  if (!views.witness.agreed.empty()) {
    lines.begin("shared write order", 0);
    lines.add(views.witness.agreed, std::nullopt);
  }
  for (const ProcessView& view : shown) {
    lines.begin(label(view), label_width);
    lines.add(view.order, view.process);
    if (view.serial) continue;
    lines.add(" for");
    lines.add(view.reads, view.process);
  }
  std::string text = "\n  " + std::string(views.model->id) + " holds in these orders:\n" + lines.text();
  if (shown.size() < all.size()) text += "    and " + counted(all.size() - shown.size(), "more order") + ", which --json lists\n";
  text += options.palette.faint(wrapped(views_heading(views), options.width, "    ")) + "\n";
  return views.unchecked.empty() ? text : text + wrapped("not validated: " + views.unchecked, options.width, "    ") + "\n";
}

}  // namespace

std::vector<ProcessViews> views_of(const Judgement& judgement, const Limits& limits) {
  std::vector<ProcessViews> views;
  if (std::ranges::none_of(judgement.verdicts, holds_with_views)) return views;
  const BaseRelations relations(judgement.history());
  for (const Verdict& verdict : judgement.verdicts) {
    if (holds_with_views(verdict)) views.push_back(process_views(relations, verdict, judgement.verdicts, limits));
  }
  return views;
}

void add_views(nlohmann::ordered_json& verdict, const History& history, const ProcessViews& views) {
  using Node = nlohmann::ordered_json;
  if (!views.missing.empty()) {
    verdict["views"]["missing"] = views.missing;
    return;
  }
  const auto id = [&](OpId op) { return op == kNoOp ? Node() : Node(index(history.id_in_file(op))); };
  const auto ids = [&](const std::vector<OpId>& operations) {
    Node list = Node::array();
    for (const OpId op : operations) list.push_back(id(op));
    return list;
  };
  Node orders = Node::array();
  for (const ProcessView& view : views.witness.views) {
    Node order{
        {"process", json_of(history.process_name(view.process))}, {"serial", view.serial}, {"order", {}}, {"reads", {}}, {"sources", {}}};
    order["order"] = ids(view.order);
    order["reads"] = ids(view.reads);
    Node& sources = order["sources"] = Node::array();
    for (const OpId read : view.reads) sources.push_back(id(views.witness.sources[index(read)]));
    orders.push_back(std::move(order));
  }
  Node& json = verdict["views"];
  if (!views.unchecked.empty()) json["unchecked"] = views.unchecked;
  if (*views.model == kCausalConvergent) json["agreed"] = ids(views.witness.agreed);
  json["orders"] = std::move(orders);
}

std::string views_text(const Judgement& judgement, const Limits& limits, const TextOptions& options) {
  if (std::ranges::none_of(judgement.verdicts, holds_with_views)) return {};
  const BaseRelations relations(judgement.history());
  std::string text;
  std::vector<const Model*> shown;
  std::vector<std::string> implied;
  std::map<std::string, std::vector<std::string>> missing;  // the models, by reason
  for (const Verdict& verdict : judgement.verdicts) {
    if (!holds_with_views(verdict)) continue;
    if (judgement.classified && std::ranges::any_of(shown, [&](const Model* by) { return implies(*by, *verdict.model); })) {
      implied.emplace_back(verdict.model->id);
    } else if (const ProcessViews views = process_views(relations, verdict, judgement.verdicts, limits); views.missing.empty()) {
      text += model_views_text(judgement.history(), views, options);
      shown.push_back(verdict.model);
    } else {
      missing[views.missing].emplace_back(verdict.model->id);
      if (verdict.witness.empty() || judged_over_transactions(*verdict.model, judgement.history())) continue;
      ViewLines lines(judgement.history(), options.width);
      lines.begin("shared write order", 0);
      lines.add(verdict.witness, std::nullopt);
      text += "\n  " + std::string(verdict.model->id) + " holds in this order of the writes:\n" + lines.text();
    }
  }
  const auto note = [&](const std::string& sentence) { text += "\n" + wrapped(sentence, options.width, "  ") + "\n"; };
  if (!implied.empty()) note("The models above imply " + listed(implied) + ". Select a model with -m to see its orders.");
  for (const auto& [why, models] : missing) note("No per-process orders for " + listed(models) + ": " + why + ".");
  return text;
}

}  // namespace clio
