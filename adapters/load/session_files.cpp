// Histories that are folders: each file holds what one session did.
//
// The idea: such a format claims files by their names and knows them by their content. Both have to fit, for all files that it claims, before a folder is taken for one
// history; otherwise its files are read one by one, as always. Sessions are numbered as the files are, and come in that order, so that ids do not depend on how a
// file system lists a folder.
// Tested by tests/adapters/session_files_test.cpp.
#include "adapters/load/session_files.hpp"

#include <algorithm>
#include <charconv>
#include <filesystem>

#include "base/files/compressed.hpp"
#include "base/files/files.hpp"
#include "base/files/input_text.hpp"

namespace clio {
namespace {

std::string_view file_name(std::string_view path) { return path.substr(path.rfind('/') + 1); }  // npos + 1 is 0

/// Whether the beginning is one of the format's; a session that did nothing leaves an empty file, which is nobody's.
bool recognises(const Format& format, const std::string& file) {
  const Result<InputText, InputError> input = InputText::beginning(file, kBeginningBytes);
  return input && !input->text().empty() && format.recognises(input->text().substr(0, kBeginningBytes));
}

bool is_no_history(const std::string& file) {
  const Result<InputText, InputError> input = InputText::beginning(file, kBeginningBytes);
  return input && !input->text().empty() && recognise("", input->text().substr(0, kBeginningBytes)) == nullptr;
}

/// The files that are sessions by their names. Beside numbered ones a file without a number may be another log of the program.
std::vector<std::string> claimed(const Format& format, const std::vector<std::string>& files) {
  std::vector<std::string> found;
  std::copy_if(files.begin(), files.end(), std::back_inserter(found), [&](const std::string& file) { return format.claims_session(file_name(without_compression(file))); });
  const auto numbered = [](const std::string& file) { return session_of(file).as_int() != nullptr; };
  if (std::any_of(found.begin(), found.end(), numbered)) std::erase_if(found, [&](const std::string& file) { return !numbered(file) && is_no_history(file); });
  return found;
}

Unexpected<std::vector<InputError>> whole_input(std::string message) { return Unexpected(std::vector<InputError>{{0, std::move(message)}}); }

}  // namespace

bool claims_any(const Format& format, const std::vector<std::string>& files) { return !claimed(format, files).empty(); }

Value session_of(std::string_view path) {
  std::string_view name = file_name(without_compression(path));
  name = name.substr(0, name.rfind('.'));
  const std::size_t digits = name.find_last_not_of("0123456789") + 1;
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(name.data() + digits, name.data() + name.size(), number);
  if (digits < name.size() && error == std::errc() && end == name.data() + name.size()) return Value(number);
  return Value(std::string(name));
}

const Format* format_of_folder(const std::vector<std::string>& files) {
  for (const Format& format : formats()) {
    if (!format.read_folder) continue;
    const std::vector<std::string> sessions = claimed(format, files);
    bool any = false;
    const auto fits = [&](const std::string& file) {
      const Result<InputText, InputError> input = InputText::beginning(file, 1);
      if (input && input->text().empty()) return true;
      return any = recognises(format, file);
    };
    if (std::all_of(sessions.begin(), sessions.end(), fits) && any) return &format;
  }
  return nullptr;
}

std::vector<std::string> sessions_in(const Format& format, const std::vector<std::string>& folders) {
  std::vector<std::string> files;
  for (const std::string& folder : folders) {
    std::string file = folder + "/" + std::string(format.file_of_session);
    std::error_code missing;
    if (std::filesystem::is_regular_file(file, missing)) files.push_back(std::move(file));
  }
  return files;
}

const Format* format_of_folders(const std::vector<std::string>& folders) {
  for (const Format& format : formats()) {
    if (format.file_of_session.empty()) continue;
    const std::vector<std::string> files = sessions_in(format, folders);
    if (std::any_of(files.begin(), files.end(), [&](const std::string& file) { return recognises(format, file); })) return &format;
  }
  return nullptr;
}

Result<Loaded, std::vector<InputError>> load_folder(const std::string& path, const Format* format, const ReadOptions& options) {
  Result<std::vector<std::string>, InputError> files = files_in(path);
  const Result<std::vector<std::string>, InputError> folders = folders_in(path);
  if (!files || !folders) return Unexpected(std::vector<InputError>{files ? folders.error() : files.error()});
  if (!format) format = format_of_folders(*folders);
  if (!format) format = format_of_folder(*files);
  if (!format || !format->read_folder) return whole_input("found a directory; expected a file");
  std::vector<std::string> sessions = format->file_of_session.empty() ? std::vector<std::string>() : sessions_in(*format, *folders);
  const bool with_folders = !sessions.empty();
  if (!with_folders) sessions = claimed(*format, *files);
  if (sessions.empty()) sessions = *files;
  if (sessions.empty()) return whole_input("found an empty directory; expected one file per session");

  std::vector<InputText> inputs;
  std::vector<SessionFile> parts;
  for (const std::string& file : sessions) {
    Result<InputText, InputError> input = InputText::file(file);
    const std::string session = with_folders ? file.substr(0, file.rfind('/')) : file;
    const std::string name = std::string(file_name(session)) + file.substr(session.size());
    if (!input) return whole_input(name + ": " + input.error().message);
    inputs.push_back(std::move(input).value());
    parts.push_back({session_of(session), name, inputs.back().text()});
  }
  std::stable_sort(parts.begin(), parts.end(), [](const SessionFile& a, const SessionFile& b) { return a.session < b.session; });
  const auto same = std::adjacent_find(parts.begin(), parts.end(), [](const SessionFile& a, const SessionFile& b) { return a.session == b.session; });
  if (same != parts.end()) return whole_input("found " + same->name + " and " + (same + 1)->name + "; expected one file per session");
  ReadOptions with_path = options;
  with_path.file = path;
  HistoryOrErrors history = format->read_folder(parts, with_path);
  if (!history) return Unexpected(std::move(history).error());
  return Loaded{std::move(history).value(), format};
}

}  // namespace clio
