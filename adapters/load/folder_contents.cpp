// Which files of a folder are histories.
//
// The idea: people keep histories beside notes, pictures, logs and reports, under any name. So the beginning of a file decides; its
// extension speaks where the beginning does not, so that a history that is damaged is an error and not a file that nobody misses. What is
// left out is counted, for whoever asked has to hear of it. Tested by tests/adapters/folder_contents_test.cpp.
#include "adapters/load/folder_contents.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <optional>
#include <utility>

#include "adapters/formats/json/json.hpp"
#include "adapters/formats/schedule/schedule.hpp"
#include "adapters/load/other_files.hpp"
#include "adapters/load/session_files.hpp"
#include "adapters/table/skipped_lines.hpp"
#include "base/edn/lexer.hpp"
#include "base/files/compressed.hpp"
#include "base/files/files.hpp"
#include "base/files/input_text.hpp"
#include "base/text/plain_text.hpp"

namespace clio {
namespace {

using edn::Token;

std::string_view folder_of(std::string_view path) { return path.substr(0, std::min(path.rfind('/'), path.size())); }
std::string_view name_of(std::string_view path) { return without_compression(path.substr(path.rfind('/') + 1)); }  // npos + 1 is 0

// What Jepsen's store holds for a run beside its events: the whole test, and what its checkers found.
constexpr std::array<std::string_view, 3> kRestOfRun{"results.edn", "test.jepsen", "test.fressian"};

bool belongs_to_run(const std::string& file) {
  const auto called = [&](std::string_view name) { return name_of(file) == name; };
  return std::ranges::any_of(kEventsOfRun, called) || std::ranges::any_of(kRestOfRun, called);
}

/// Maelstrom's history.edn of a kafka run lacks what the final polls returned. Its history.txt has it.
std::optional<std::string> printed_kafka_history(const std::vector<std::string>& files, std::string_view beginning) {
  if (!beginning.contains(":f :poll, :value [[:poll")) return std::nullopt;
  const auto found = std::ranges::find_if(files, [](const std::string& file) { return name_of(file) == "history.txt"; });
  if (found == files.end()) return std::nullopt;
  const Result<InputText, InputError> text = InputText::beginning(*found, kBeginningBytes);
  return text && !text->text().empty() ? std::optional(*found) : std::nullopt;
}

/// The file that tells the events of Jepsen's run, if a folder with these files is one: it has such a file, and another that Jepsen puts
/// beside it.
std::optional<std::string> history_of_run(const std::vector<std::string>& files) {
  if (std::count_if(files.begin(), files.end(), belongs_to_run) < 2) return std::nullopt;
  for (const std::string_view name : kEventsOfRun) {
    const auto found = std::ranges::find_if(files, [&](const std::string& file) { return name_of(file) == name; });
    if (found == files.end()) continue;
    const Result<InputText, InputError> text = InputText::beginning(*found, kBeginningBytes);
    if (text && text->text().empty()) continue;  // a run that was stopped may leave an empty one
    const std::optional<std::string> printed = text ? printed_kafka_history(files, text->text()) : std::nullopt;
    return printed ? printed : *found;
  }
  return std::nullopt;
}

/// The fields of the first object in a beginning, with the texts of their values where these are scalars.
std::vector<std::pair<std::string, std::string>> first_object(std::string_view beginning) {
  std::vector<std::pair<std::string, std::string>> fields;
  edn::Lexer lexer(beginning, edn::Syntax::json);
  if (lexer.next() != Token::open || lexer.bracket() != '{') return fields;
  while (lexer.next() == Token::string) {
    fields.emplace_back(lexer.text(), "");
    const Token value = lexer.next();
    if (value == Token::string || value == Token::number) fields.back().second = lexer.text();
    if (value == Token::fault || !lexer.skip()) break;
  }
  return fields;
}

/// Whether Clio wrote the text, but not as a history: verdicts, results and pages (docs/schema), traces (docs/formats/trace.md), the log of
/// a gate's runs (docs/gate.md), anomalous reads (docs/anomalies.md).
bool is_report(std::string_view beginning) {
  if (is_list_of_anomalies(beginning)) return true;
  const auto fields = first_object(beginning);
  const auto is = [&](std::size_t i, std::string_view name) { return i < fields.size() && fields[i].first == name; };
  if (is(0, "schema")) return true;
  if (is(0, "event")) return is(1, "case") && (fields[0].second == "begins" || fields[0].second == "judged");
  return is(0, "at") && is(1, "event") &&
         (is(2, "node") || is(2, "from") || is(2, "fault") || (is(2, "operation") && is(3, "session") && is(4, "request")));
}

/// Whether a text in EDN is what checkers found, as in results.edn: it says what is valid, which no event does.
bool is_finding(std::string_view beginning) {
  edn::Lexer lexer(beginning, edn::Syntax::edn);
  if (lexer.next() != Token::open || lexer.bracket() != '{') return false;
  for (Token token = lexer.next(); token != Token::end && token != Token::fault; token = lexer.next()) {
    if (token == Token::keyword && lexer.text() == "valid?" && lexer.depth() <= 2) return true;
  }
  return false;
}

/// Whether the first object is a line of Clio's own format. For a file that is called so a brace is enough; here anybody's JSON may stand.
bool is_native_line(std::string_view beginning) {
  bool process = false, operation = false;
  for (const auto& [name, value] : first_object(beginning)) {
    if (name == "clio") return true;
    process |= name == "process";
    operation |= name == "op" || name == "txn";
  }
  return process && operation;
}

/// Whether the structure says that it is a history, whatever the file is called.
bool is_recognised(std::string_view beginning) {
  const Format* format = recognise("", beginning);
  const bool empty = beginning.find_first_not_of("[]{} \t\r\n") == std::string_view::npos;  // in several formats, and in everybody's JSON
  if (format == nullptr || empty || !format->recognises(beginning)) return false;
  if (format->id == "native") return is_native_line(beginning);
  return format->id != "json" || names_in_json(beginning) == JsonNames::operations;
}

/// Programs of all kinds write logs. That of a run begins with how it was set up; its operations follow, and it is known by them.
bool is_log_of_run(const std::string& file, const Format& format) {
  constexpr std::size_t kSetupBytesMax = std::size_t{1} << 20;
  const Result<InputText, InputError> text = InputText::beginning(file, kSetupBytesMax);
  return text && format.recognises(text->text());
}

/// Such as the notes of a nemesis. Only a log whose beginning has no invocation is read for this.
bool is_log_without_operations(const std::string& file, std::string_view beginning) {
  if (beginning.contains("invoke")) return false;
  const Format* const format = recognise("", beginning);
  if (format->id != "jepsen-log") return false;
  const Result<Loaded, std::vector<InputError>> loaded = load(file, format);
  return loaded && loaded->history.empty();
}

/// A heading in Markdown looks like a schedule's comment, so a note that opens with an example looks like a schedule.
bool is_note_with_a_schedule(const std::string& file, std::string_view beginning) {
  return name_of(file).ends_with(".md") && recognises_schedule(beginning);
}

/// Sorts files while the folders that hold them are visited, each before those in it.
class Sorter {
 public:
  explicit Sorter(const std::string& root) : root_(root.substr(0, root.find_last_not_of('/') + 1)) {}  // npos + 1 is 0

  void sort(const std::vector<std::string>& files) {
    if (files.empty()) return;
    const std::string folder = std::string(folder_of(files.front())) + "/";
    const bool of_nodes = folder.ends_with("/node-logs/");  // what Maelstrom's nodes wrote
    const bool in_run = (!run_.empty() && folder.starts_with(run_)) || of_nodes;
    const bool again = of_nodes || (in_run && folder.starts_with(run_ + "independent/"));  // a run's events, those of one key
    const std::optional<std::string> history = again ? std::nullopt : history_of_run(files);
    if (history) run_ = folder;
    for (const std::string& file : files) {
      if (in_run || history) {
        const bool judged =
            history ? file == *history || (!belongs_to_run(file) && is_history(file, nullptr)) : !again && is_history(file, nullptr);
        (judged ? contents_.histories : contents_.of_runs).push_back(file);
      } else {
        sort(file);
      }
    }
  }

  FolderContents contents() && { return std::move(contents_); }

 private:
  void sort(const std::string& file) {
    const bool hidden = file.substr(root_.size()).contains("/.");
    const Format* called_so = recognise(file, {});
    if (hidden && called_so == nullptr) return;
    (is_history(file, called_so) ? contents_.histories : contents_.others).push_back(file);
  }

  /// `called_so` is the format whose extension the file has, null where that says nothing.
  static bool is_history(const std::string& file, const Format* called_so) {
    const Result<InputText, InputError> text = InputText::beginning(file, kBeginningBytes);
    if (!text || text->text().empty()) return called_so != nullptr;
    const std::string_view beginning = text->text().substr(0, kBeginningBytes);
    if (is_report(beginning) || is_finding(beginning)) return false;
    if (is_note_with_a_schedule(file, beginning)) return false;
    if (is_recognised(beginning)) return !is_log_without_operations(file, beginning);
    return called_so != nullptr && (!name_of(file).ends_with(".log") || is_log_of_run(file, *called_so));
  }

  std::string root_;
  std::string run_;  ///< the folder of the run that was found last, with a slash
  FolderContents contents_;
};

}  // namespace

std::optional<InputError> may_hold_operations(const std::string& file) {
  for (const std::string_view ending : {".md", ".html", ".xml", ".svg", ".png", ".pdf", ".dot", ".lua", ".sh", ".py"}) {
    if (file.ends_with(ending)) return std::nullopt;
  }
  const Result<InputText, InputError> input = InputText::file(file);
  if (!input) return input.error();
  const std::string_view beginning = input->text().substr(0, kBeginningBytes);
  if (is_report(beginning) || is_finding(beginning)) return std::nullopt;
  const names::Names known({});
  const auto telling = [&](std::string_view word) {
    return word.find_first_of("0123456789") != std::string_view::npos || known.operation(word);
  };
  std::size_t number = 0;
  for (const std::string_view line : lines_of(input->text())) {
    ++number;
    const std::vector<std::string_view> words = table::words_in_line(line);
    if (std::count_if(words.begin(), words.end(), telling) < 2) continue;
    return InputError{number, "found " + table::shown(line) +
                                  " in a file of unknown format. The line may be an operation, so --join cannot skip the file. If the "
                                  "file contains no operations, pass the other files by name instead of the directory"};
  }
  return std::nullopt;
}

Result<FolderContents, InputError> contents_at(const std::string& path, const Format* format) {
  if (path == "-" || !is_folder(path)) {
    Result<std::vector<std::string>, InputError> file = histories_at(path, format);
    if (!file) return Unexpected(std::move(file).error());
    return FolderContents{.histories = std::move(file).value(), .others = {}, .of_runs = {}};
  }
  FolderContents contents;
  if (format) {
    Result<std::vector<std::string>, InputError> all = files_at(path, {.wanted = [](std::string_view) { return true; }}),
                                                 histories = histories_at(path, format);
    if (!all || !histories) return Unexpected((all ? histories : all).error());
    contents.histories = std::move(histories).value();
    if (!format->read_folder)
      std::set_difference(all->begin(), all->end(), contents.histories.begin(), contents.histories.end(),
                          std::back_inserter(contents.others));
    return contents;
  }
  Sorter sorter(path);
  const auto sort = [&](const std::vector<std::string>& files) {
    if (format_of_folder(files) != nullptr) return true;
    sorter.sort(files);
    return false;
  };
  Result<std::vector<std::string>, InputError> folders =
      files_at(path, {.wanted = {},
                      .whole = sort,
                      .whole_of_folders = [](const std::vector<std::string>& inner) { return format_of_folders(inner) != nullptr; },
                      .links_last = true});
  if (!folders) return Unexpected(std::move(folders).error());
  contents = std::move(sorter).contents();
  contents.histories.insert(contents.histories.end(), folders->begin(), folders->end());
  for (std::vector<std::string>* list : {&contents.histories, &contents.others, &contents.of_runs}) std::ranges::sort(*list);
  return contents;
}

}  // namespace clio
