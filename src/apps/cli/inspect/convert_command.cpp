// clio convert: reads one format, writes another, and refuses what the other cannot hold.

#include <filesystem>
#include <fstream>
#include <ostream>

#include "adapters/load/assumptions.hpp"
#include "adapters/table/doubts.hpp"
#include "base/files/input_text.hpp"
#include "src/apps/cli/command.hpp"
#include "src/apps/cli/help/help.hpp"
#include "src/apps/cli/options/options.hpp"
#include "src/apps/cli/output/output_file.hpp"
#include "src/apps/cli/output/progress_line.hpp"
#include "src/analysis/report/text.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"
#include "src/analysis/judgement/partial_logs.hpp"

namespace clio {
namespace {

constexpr const char* kConvertFooter = R"(Examples:
  clio convert history.edn history.jsonl            convert Jepsen's format to Clio's
  clio convert --to lecture --lossy small.jsonl -   print a history in lecture notation
  clio convert big.jsonl big.clio                   write Clio's binary format, which loads fastest

Exit status:
  0  the history was written
  2  bad usage, unreadable input, or the format cannot represent the history (see --lossy)
  3  out of memory
  4  internal error)";

/// "native|lecture": the formats that Clio writes, as help and completions name choices.
std::string written_formats() {
  std::string text;
  for (const Format& format : formats()) {
    if (format.write != nullptr) text.append(text.empty() ? "" : "|").append(format.id);
  }
  return text;
}

std::string formats_section() {
  HelpRows rows;
  for (const Format& format : formats()) {
    rows.emplace_back(format.id, std::string(format.title) + (format.extensions.empty() ? "" : " (" + joined(format.extensions, ", ") + ")"));
  }
  return help_section("Formats (for --from, and for --format of other commands)", rows);
}

/// Accepts only the bytes that a file continues with.
class FileComparison final : public std::streambuf {
 public:
  explicit FileComparison(const std::string& path) { file_.open(path, std::ios::in | std::ios::binary); }
  [[nodiscard]] bool is_at_end() { return file_.sgetc() == traits_type::eof(); }

 private:
  int_type overflow(int_type next) override { return file_.sbumpc() == next ? next : traits_type::eof(); }

  std::filebuf file_;
};

bool is_written_as(const History& history, const Format& format, const std::string& path) {
  FileComparison comparison(path);
  std::ostream out(&comparison);
  format.write(history, out, {.lossy = true});
  return out.good() && comparison.is_at_end();
}

class ConvertCommand final : public Command {
 public:
  explicit ConvertCommand(CLI::App& program) {
    CLI::App& command = *program.add_subcommand("convert", "Convert a history to another format");
    command.add_option("IN", in_, "A history file, or - for standard input")->type_name("")->required();
    command.add_option("OUT", out_, "The file to write, or - for standard output")->type_name("")->required();
    command.add_option("--from,--format", from_, "The format of IN, from the list below")->default_str("detected")->type_name("FORMAT");
    command.add_option("--to", to_, "The format of OUT")->default_str("detected from its extension")->type_name(written_formats())->option_text("FORMAT");
    command.add_flag("--lossy", lossy_, "Omit data that the output format cannot represent, and print a warning");
    command.add_flag("--force", force_, "Replace OUT even if it already has other content");
    input_.add_reading(command, InputOptions::FormatOption::absent);
    command.footer(formats_section() + kConvertFooter);
  }

  ExitStatus run(Console& console) override {
    const Format* from = from_.empty() ? nullptr : known_format(from_);
    const Format& to = target();
    ProgressLine progress(console, 1);
    Outputs outputs(console, {in_, input_.columns()});
    OutputFile& out = outputs.open({"OUT", out_});
    progress.engine()->phase = "reading";
    const Result<Loaded, std::vector<InputError>> loaded = load_without_open_questions(from);
    progress.engine()->phase = "writing";
    progress.clear();
    if (!loaded) {
      console.err << error_text(in_, loaded.error().front()) << '\n';
      return ExitStatus::unusable;
    }
    if (loaded->history.has_scans() && to.id != "native")
      throw UsageError(in_ + " has scans, which Clio writes only in its native format; use --to native");
    if (!force_ && !may_replace(loaded->history, to)) {
      throw UsageError("the output would replace " + out_ + ", which contains " + what_it_holds(out_, beginning_of(out_)) +
                       "; choose another file name, or pass --force. 'clio convert' converts one file at a time");
    }
    const bool loses_partial = is_declared_partial(loaded->history.header()) && to.id != "native" && to.id != "columnar";
    std::vector<std::string> lost = loses_partial && !lossy_ ? std::vector<std::string>() : to.write(loaded->history, out.stream(), {.lossy = lossy_});
    if (loses_partial) lost.emplace_back("the declaration that the log is partial");
    console.out << std::flush;
    progress.clear();
    for (const std::string& what : lost)
      console.err << in_ << ": " << to.title << " cannot represent " << what << (lossy_ ? "; omitted" : "") << '\n';
    if (const std::optional<InputError>& version = loaded->history.header().lost_version)
      console.err << error_text(in_, *version) << "; the output has no versions\n";
    if (!lost.empty() && !lossy_) {
      console.err << "clio: nothing was written; pass --lossy to omit this data\n";
      return ExitStatus::unusable;
    }
    out.commit();
    return ExitStatus::holds;
  }

 private:
  /// The output no longer shows what the input left open, such as its tokens, so this asks what a check of any model would ask.
  [[nodiscard]] LoadedOrErrors load_without_open_questions(const Format* from) const {
    std::error_code unknown;
    std::optional<Result<InputText, InputError>> piped;  // a pipe can be read only once
    if (in_ == "-" || std::filesystem::is_other(in_, unknown)) piped.emplace(in_ == "-" ? InputText::standard_input() : InputText::file(in_));
    const ReadAgain read = [&](const ReadOptions& options) -> LoadedOrErrors {
      if (!piped) return load(in_, from, options);
      if (!*piped) return Unexpected(std::vector{piped->error()});
      if (from == nullptr) return load_bytes(in_, (*piped)->text(), options);
      HistoryOrErrors history = read_text(*from, (*piped)->text(), options);
      if (!history) return Unexpected(std::move(history).error());
      return Loaded{std::move(history).value(), from};
    };
    ReadOptions options = input_.read_options();
    options.file = in_;
    LoadedOrErrors loaded = read(options);
    std::vector<table::Doubt> weighed;
    options.doubts = &weighed;
    options.asked = ReadOptions::Asked();
    if (const auto question = loaded ? question_about_assumptions(*loaded, options, read) : std::nullopt) return Unexpected(std::vector{*question});
    const bool may_be_partial = loaded && loaded->history.header().partial == Partial::unsaid;
    if (const auto question = may_be_partial ? question_about_missing_writes(BaseRelations(loaded->history)) : std::nullopt) return Unexpected(std::vector{*question});
    return loaded;
  }

  /// True if writing OUT loses nothing.
  [[nodiscard]] bool may_replace(const History& history, const Format& to) const {
    const bool is_stream = out_ == "-" || (out_.starts_with("/dev/") && !out_.starts_with("/dev/shm/"));
    std::error_code unknown;
    const bool has_content = std::filesystem::is_regular_file(out_, unknown) && !std::filesystem::is_empty(out_, unknown);
    return is_stream || !has_content || is_written_as(history, to, out_);
  }

  [[nodiscard]] const Format& target() const {
    const Format* format = !to_.empty() ? known_format(to_) : recognise(out_, {});
    if (format == nullptr) throw UsageError("cannot detect the format of " + out_ + " from its extension; pass --to");
    if (format->write == nullptr)
      throw UsageError("the format \"" + std::string(format->id) + "\" is read-only: Clio does not write " + std::string(format->title));
    return *format;
  }

  InputOptions input_;
  std::string from_, to_, in_, out_;
  bool lossy_ = false, force_ = false;
};

}  // namespace

std::unique_ptr<Command> add_convert(CLI::App& program) { return std::make_unique<ConvertCommand>(program); }

}  // namespace clio
