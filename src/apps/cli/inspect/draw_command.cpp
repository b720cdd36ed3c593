// clio draw: a history, a counterexample or a witness order as a picture.
//
// Without -m the history is drawn as it is. With -m it is judged first, and what the verdict rests on is drawn: the counterexample's cycle, or the order that
// explains everything.

#include <filesystem>
#include <ostream>

#include "adapters/formats/lecture/lecture.hpp"
#include "src/apps/cli/command.hpp"
#include "src/apps/cli/options/options.hpp"
#include "src/apps/cli/output/output_file.hpp"
#include "src/apps/cli/output/progress_line.hpp"
#include "src/apps/cli/output/terminal_width.hpp"
#include "src/analysis/draw/renderers.hpp"
#include "src/analysis/judgement/asynchrony.hpp"
#include "src/analysis/judgement/violations.hpp"
#include "src/analysis/report/text.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

constexpr const char* kDrawFooter = R"(A picture shows at most 200 operations or transactions, and 60 processes. With --as ascii, a history
is drawn in lecture notation, which 'clio check' can read.

Examples:
  clio draw history.jsonl -o history.svg                    draw the operations of each process
  clio draw history.jsonl -m linearizable                   draw why the model holds or is violated
  clio draw history.jsonl --what counterexample --as tikz   draw a violation for a paper
  clio draw history.jsonl --key x --from 0 --to 200         draw a part of the history

Exit status:
  0  the picture was drawn, whatever the verdict
  2  bad usage, unreadable input, too much to draw, nothing to draw, or the verdict is unknown
  3  out of memory
  4  internal error)";

class DrawCommand final : public Command {
 public:
  explicit DrawCommand(CLI::App& program) {
    CLI::App& command = *program.add_subcommand("draw", "Draw a history or the reason for a verdict as text, SVG, TikZ or Graphviz");
    command.add_option("HISTORY", path_, "A history file, or - for standard input")->type_name("")->required();
    command.add_option("-o,--output", out_, "Write the picture to this file; - is standard output")->type_name("OUT")->default_str(out_);
    add_choice(command, "--as", form_, {"ascii", "svg", "tikz", "dot"}, "The format of the picture")->default_str("detected from the extension of OUT, else ascii");
    add_choice(command, "--what", what_, {"history", "counterexample", "witness"}, "What to draw. A counterexample is a set of operations that violates a model. A witness is an order of operations that satisfies a model")->default_str("history; with -m, counterexample if the model is violated, and witness if it holds");
    command.add_option("-m,--model", model_, "Draw the counterexample or witness of this model")->default_str("the weakest violated model for --what counterexample, the strongest satisfied model for --what witness")->type_name("MODEL");
    command.add_flag("--whole", whole_, "Draw the whole history, with the operations outside the counterexample faded");
    limits_.add(command);
    input_.add_reading(command);
    slice_.add(command);
    command.footer(kDrawFooter);
  }

  ExitStatus run(Console& console) override {
    if (whole_ && what_ != "counterexample" && (model_.empty() || !what_.empty())) throw UsageError("--whole applies only to a counterexample; pass --what counterexample or -m MODEL");
    if (what_ == "history" && !model_.empty()) throw UsageError("-m cannot be used with --what history; omit -m, or pass --what counterexample or --what witness");
    const std::vector<const Model*> models = model_.empty() ? std::vector<const Model*>() : models_named({model_});
    if (models.size() > 1) throw UsageError("-m: found several models; expected one");
    const std::string form = form_named();
    const Format* format = input_.format();
    const ReadOptions reading = input_.read_options();
    Outputs outputs(console, {path_, input_.columns()});
    OutputFile& file = outputs.open({"-o", out_, kind_of(form)});
    Result<Loaded, std::vector<InputError>> loaded = load(path_, format, reading);
    if (!loaded) {
      console.err << error_text(path_, loaded.error().front()) << '\n';
      return ExitStatus::unusable;
    }
    Result<SubHistory, std::string> sliced = slice_of(loaded->history, slice_.slice());
    if (!sliced) return refused(console, sliced.error());
    const History& history = sliced->history;

    if (what_ == "history" || (what_.empty() && models.empty())) {
      Result<draw::Picture, std::string> picture = draw::picture_of(history);
      if (!picture) return refused(console, picture.error());
      return written(file, form == "ascii" ? notation(console, history) : rendered(*picture, form, console));
    }
    Judgement judgement = judged(console, loaded->history, models);
    if (judgement.error) {
      console.err << error_text(path_, *judgement.error) << '\n';
      return ExitStatus::unusable;
    }
    judgement.warnings.clear();
    warn_of_unused_durations(judgement, {.staleness = reading.staleness});  // marks of final reads show in every picture
    for (const Warning& warning : judgement.warnings) console.err << printable(path_) << ": " << warning.text << '\n';
    if (!judgement.judged()) {
      console.err << printable(path_) << ": internal error: " << judgement.internal_error << '\n';
      return ExitStatus::internal;
    }
    Result<draw::Picture, std::string> picture = evidence(judgement);
    if (!picture) return refused(console, picture.error());
    return written(file, rendered(*picture, form, console));
  }

 private:
  [[nodiscard]] std::string form_named() const {
    if (!form_.empty()) return form_;
    if (out_.ends_with(".svg")) return "svg";
    if (out_.ends_with(".tex") || out_.ends_with(".tikz")) return "tikz";
    if (out_.ends_with(".dot") || out_.ends_with(".gv")) return "dot";
    return "ascii";
  }

  static Derived kind_of(const std::string& form) { return form == "svg" ? Derived::svg : form == "tikz" ? Derived::tikz : form == "dot" ? Derived::graph : Derived::drawing; }

  ExitStatus refused(Console& console, const std::string& why) const {
    console.err << printable(path_) << ": " << why << '\n';
    return ExitStatus::unusable;
  }

  Judgement judged(Console& console, const History& history, const std::vector<const Model*>& models) const {
    Question question{.models = models, .warn = false, .allows_phantoms = allows_phantoms({model_})};
    question.slice = slice_.slice();
    ProgressLine progress(console, 1);
    question.options.limits = limits_.limits();
    question.options.limits.progress = progress.engine();
    question.options.witness = true;
    return judge(path_, history, question);
  }

  /// The picture of a verdict's evidence, or why there is none.
  [[nodiscard]] Result<draw::Picture, std::string> evidence(const Judgement& judgement) const {
    const History& history = judgement.history();
    if (const Verdict* weakest = weakest_violated(judgement); weakest != nullptr && what_ != "witness") {
      return draw::picture_of(history, *weakest->model, *weakest->counterexample, whole_);
    }
    std::string undecided;
    for (const Verdict& verdict : judgement.verdicts) {
      const std::string id(verdict.model->id);
      if (verdict.answer == Answer::unknown) undecided += (undecided.empty() ? "" : "; ") + id + " is undecided: " + verdict.reason;
      if (what_ == "counterexample" || verdict.answer != Answer::satisfied || verdict.witness.empty()) continue;
      return draw::picture_of_witness(history, verdict);
    }
    if (!undecided.empty() && (!model_.empty() || what_ == "counterexample")) return Unexpected("nothing to draw: " + undecided);
    if (what_ == "counterexample") return Unexpected("nothing to draw: " + (model_.empty() ? "no model is violated" : model_ + " is not violated") + ", so there is no counterexample");
    if (judgement.verdicts.size() == 1 && judgement.verdicts.front().answer == Answer::violated) return Unexpected("nothing to draw: " + model_ + " is violated, so there is no witness");
    return Unexpected("nothing to draw: a witness is drawn as a single order of all operations, but " + (model_.empty() ? std::string("Clio found no such order for any model") : "Clio found no such order for " + model_ + ", although the model holds"));
  }

  [[nodiscard]] std::string rendered(const draw::Picture& picture, const std::string& form, Console& console) const {
    if (form == "svg") return draw::svg_of(picture);
    if (form == "tikz") return draw::tikz_of(picture);
    if (form == "dot") return draw::dot_of(picture);
    return draw::text_of(picture, {.width = terminal_width(console), .ascii = true});
  }

  /// A history in lecture notation; what that cannot hold is said aloud.
  [[nodiscard]] std::string notation(Console& console, const History& history) const {
    if (history.has_scans()) throw UsageError("lecture notation cannot represent scans; choose another format with --as");
    std::ostringstream text;
    for (const std::string& what : write_lecture(history, text, {.lossy = true})) console.err << printable(path_) << ": lecture notation cannot represent " << what << "; omitted\n";
    return printable_text(std::move(text).str());
  }

  ExitStatus written(OutputFile& file, const std::string& text) const {
    // A drawing is a history in lecture notation, so it cannot be told from a second exercise, as in `clio draw -o *.txt`.
    const std::string old = std::filesystem::path(path_).extension() == std::filesystem::path(out_).extension() ? beginning_of(out_) : "";
    if (out_ != "-" && !text.starts_with(old) && holds_history(out_, old))
      throw UsageError("-o would replace " + out_ + ", which contains a history; choose another file name, or remove the existing file first");
    file.stream() << text;
    file.commit();
    return ExitStatus::holds;
  }

  InputOptions input_;
  SliceOptions slice_;
  LimitOptions limits_;
  std::string path_, form_, what_, model_, out_ = "-";
  bool whole_ = false;
};

}  // namespace

std::unique_ptr<Command> add_draw(CLI::App& program) { return std::make_unique<DrawCommand>(program); }

}  // namespace clio
