// The rules for the user are those of the OCI image specification (config.md, "User").
//
// Tested by tests/simulator/images/root_test.py.
#include "src/simulator/tracer/image/first_process.hpp"

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <sstream>

#include "src/simulator/tracer/files/file_system.hpp"

namespace clio::tracer {
namespace {

constexpr const char* kDefaultSearchPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

using Fields = std::vector<std::string>;

Fields fields_of(const std::string& text, char separator) {
  Fields fields;
  std::istringstream stream(text);
  for (std::string field; std::getline(stream, field, separator);) fields.push_back(field);
  return fields;
}

std::optional<std::uint32_t> numeric_id(const std::string& text) {
  std::uint32_t id = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), id);
  return error == std::errc() && end == text.data() + text.size() ? std::optional(id) : std::nullopt;
}

/// A line of passwd(5) or group(5).
struct Account {
  std::string name;
  std::uint32_t id = 0;
  std::string fourth_field = {};  ///< a user's group, or a group's members
  std::string home = "/";
};

std::vector<Account> accounts_in(Root& root, const std::string& file) try {
  constexpr std::size_t kIdField = 2, kHomeField = 5;
  std::vector<Account> accounts;
  for (const std::string& line : fields_of(content_of(root.resolve(file, Links::follow, Use::reads).real), '\n')) {
    Fields fields = fields_of(line, ':');
    fields.resize(kHomeField + 1);
    if (const auto id = numeric_id(fields[kIdField])) accounts.push_back({fields[0], *id, fields[kIdField + 1], fields[kHomeField]});
  }
  return accounts;
} catch (const Failure&) {
  return {};
}

/// A number needs no entry in the file.
Account account_named(const std::string& name, Root& root, const std::string& file) {
  const std::optional<std::uint32_t> id = numeric_id(name);
  for (const Account& account : accounts_in(root, file)) {
    if (id ? account.id == *id : account.name == name) return account;
  }
  if (!id) throw Error("the image " + root.container().image_name + " has no entry for \"" + name + "\" in " + file);
  return {.name = "", .id = *id};
}

Credentials credentials_for(const Account& user, const std::string& group_name, Root& root) {
  const std::uint32_t group =
      group_name.empty() ? numeric_id(user.fourth_field).value_or(0) : account_named(group_name, root, "/etc/group").id;
  Credentials credentials{.user = {user.id, user.id, user.id}, .group = {group, group, group}, .groups = {group}};
  if (!group_name.empty()) return credentials;
  for (const Account& other : accounts_in(root, "/etc/group")) {
    if (other.id != group && std::ranges::count(fields_of(other.fourth_field, ','), user.name) > 0) credentials.groups.push_back(other.id);
  }
  return credentials;
}

/// Returns the path of the first executable file in the search path that has this name.
std::string program_named(const std::string& name, const std::string& search_path, const Executable::Resolver& resolve) {
  if (name.contains('/')) return name;
  for (const std::string& folder : fields_of(search_path, ':')) {
    std::string path = (folder.empty() ? "." : folder) + "/" + name;
    try {
      FileStatus status{};
      if (::stat(resolve(path).real.c_str(), &status) == 0 && S_ISREG(status.st_mode) && (usable_mode(status.st_mode) & S_IXUSR) != 0)
        return path;
    } catch (const Failure&) {
      continue;
    }
  }
  throw Failure{ENOENT};
}

}  // namespace

FirstProcess first_process_in(Root& root, const ContainerCommand& command, Variables environment, const std::string& links) {
  const std::string& image = root.container().image_name;
  if (command.arguments.empty()) throw Error("the image " + image + " has no default command, and none was given");
  Fields names = fields_of(command.user, ':');
  names.resize(2);
  const Account user = account_named(names[0].empty() ? "0" : names[0], root, "/etc/passwd");
  environment.emplace("HOME", user.home.empty() ? "/" : user.home);
  environment.emplace("PATH", kDefaultSearchPath);

  const std::string directory = "/" + command.directory;
  std::string looked_up = directory;
  const Executable::Resolver resolve = [&](const std::string& path) {
    looked_up = path;
    return root.resolve(path.starts_with('/') ? path : directory + "/" + path, Links::follow, Use::reads);
  };
  FirstProcess first{.arguments = command.arguments, .environment = environment};
  FirstProcess::InImage& in_image = first.in_image.emplace();
  in_image.credentials = credentials_for(user, names[1], root);
  std::string program;
  try {
    first.folder = root.make_folders(directory);
    program = program_named(command.arguments.front(), environment["PATH"], resolve);
    in_image.executable = std::make_unique<Executable>(root, program, resolve, links);
  } catch (const Failure& failure) {
    const bool is_in_program = program.empty() || looked_up == program;
    throw Error("cannot execute " + command.arguments.front() + " in the image " + image + ": " + (is_in_program ? "" : looked_up + ": ") +
                std::strerror(failure.error));
  }
  if (const std::vector<std::string>& words = in_image.executable->first_arguments(); !words.empty()) {
    first.arguments.erase(first.arguments.begin());
    first.arguments.insert(first.arguments.begin(), words.begin(), words.end());
  }
  if (root.container().uses_landlock) in_image.barrier = std::make_unique<WriteBarrier>(root.writable_folders());
  return first;
}

}  // namespace clio::tracer
