// What lies in /proc for the processes of the caller's host. Those of other hosts are not there.

#include <algorithm>
#include <charconv>
#include <filesystem>

#include "src/simulator/tracer/files/file_system.hpp"
#include "src/simulator/tracer/kernel.hpp"

namespace clio::tracer {
namespace {

/// Removes the first name of a relative path, and returns it.
std::string_view take_name(std::string_view& path) {
  const std::string_view name = path.substr(0, path.find('/'));
  path.remove_prefix(std::min(name.size() + 1, path.size()));
  return name;
}

/// -1 if it is no number.
int number_in(std::string_view name) {
  int number = -1;
  return std::from_chars(name.data(), name.data() + name.size(), number).ptr == name.data() + name.size() ? number : -1;
}

const Process* process_named(const Call& call, std::string_view name) {
  if (name == "self" || name == "thread-self") return &call.process();
  const Process* const process = call.kernel().processes().with_id(number_in(name));
  return process != nullptr && &process->host == &call.host() ? process : nullptr;
}

std::vector<std::string> process_names(const Call& call) {
  std::vector<std::string> names;
  for (const Process* process : call.kernel().processes().of(call.host())) names.push_back(std::to_string(process->id));
  return names;
}

std::vector<std::string> thread_names(const Process& process) {
  std::vector<std::string> names;
  for (const std::unique_ptr<Thread>& thread : process.threads) names.push_back(std::to_string(thread->id));
  return names;
}

std::vector<std::string> descriptor_names(const std::string& real_folder) {
  std::vector<std::string> names;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(real_folder, error), end; entry != end; entry.increment(error))
    names.push_back(entry->path().filename().string());
  std::ranges::sort(names);
  return names;
}

/// Its program, its working folder and its descriptors, which are links in the real /proc.
Place link_place(const Call& call, const Process& process, std::string_view entry, Links links) {
  if (process.status || (entry != "exe" && !is_within(entry, "cwd") && !is_within(entry, "fd"))) return Place::hidden();
  if (entry.starts_with("fd/")) {
    const auto found = process.descriptors->find(number_in(entry.substr(3)));
    if (found != process.descriptors->end() && !found->second.description->is_real()) return Place::simulated(found->second.description);
  }
  const bool own = &process == &call.process();
  const std::string outside = own ? process_entry(call, entry) : "/proc/" + std::to_string(process.real_id) + "/" + std::string(entry);
  if (!own && entry == "fd") return Place::invented_folder(descriptor_names(outside));
  Place place{.path = own ? "/proc/self/" + std::string(entry) : outside, .rewritten = true, .outside = outside};
  place.look(links);
  if (place.error == 0 && is_kernel_device(place.status.st_dev)) place.kind = Place::Kind::process;
  return place;
}

}  // namespace

Place place_in_proc(FileSystem& files, const Call& call, std::string_view path, Links links) {
  if (path.empty()) return Place::invented_folder(process_names(call));
  const Process* const process = process_named(call, take_name(path));
  if (process == nullptr) return Place::hidden();
  if (is_within(path, "task")) {  // threads show what their process shows
    std::vector<std::string> threads = thread_names(*process);
    (void)take_name(path);
    if (path.empty()) return Place::invented_folder(std::move(threads));
    if (!std::ranges::contains(threads, take_name(path))) return Place::hidden();
  }
  if (path.empty()) return Place::invented_folder({"cmdline", "comm", "cwd", "environ", "exe", "fd", "stat", "statm", "status", "task"});
  if (std::optional<std::string> text = process_text(files, call, *process, path))
    return {.kind = Place::Kind::invented, .status = Inodes::invented(S_IFREG | (path == "comm" ? 0644 : 0444)), .text = std::move(*text)};
  return link_place(call, *process, path, links);
}

}  // namespace clio::tracer
