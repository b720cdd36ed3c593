// A small Raft key-value store with bugs that can be switched on. README.md says what it is for.
#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "tests/raft/commands.hpp"

namespace raftkv {

namespace {

int usage() {
  std::fputs(
      "usage: raftkv node ID FOLDER PORTS [--found COUNT] [v1|v2] [BUG...]\n"
      "       raftkv client SESSION PORTS\n"
      "       raftkv add ID PORTS [--folder FOLDER] [--at NODE]    give the node's folder if it may have been emptied\n"
      "       raftkv remove ID PORTS [--at NODE]                   NODE is asked first\n"
      "       raftkv members PORTS\n"
      "       raftkv finalize PORTS\n"
      "       raftkv bugs\n"
      "The operator's commands exit with 0 if done, 1 if certainly not done, and 3 if that is unknown.\n",
      stderr);
  return kWrongUsage;
}

/// Takes an option and its value out of the words.
std::string take_option(std::vector<std::string>& words, std::string_view name) {
  const auto found = std::ranges::find(words, name);
  if (words.end() - found < 2) return "";
  std::string value = found[1];
  words.erase(found, found + 2);
  return value;
}

int start_node(const std::vector<std::string>& words, const Numbers& ports) {
  for (auto word = words.begin() + 4; word != words.end(); ++word) {
    if (*word == "v1" || *word == "v2")
      options.version = word->back() - '0';
    else if (*word == "none" || std::ranges::count(kBugs, *word) != 0)
      options.bugs.insert(*word);
    else
      return usage();
  }
  run_node(std::atoll(words[1].c_str()), words[2], ports);
  return kSucceeded;
}

int run_command(std::vector<std::string> words) {
  options.founders = std::atoll(take_option(words, "--found").c_str());
  const std::string folder = take_option(words, "--folder"), first = take_option(words, "--at");
  const std::string command = words.empty() ? "" : words[0];
  if (command == "bugs") {
    for (const std::string_view bug : kBugs) say("%s", bug.data());
    return kSucceeded;
  }
  const std::size_t place = command == "node" ? 3 : command == "members" || command == "finalize" ? 1 : 2;
  const Numbers ports = words.size() > place ? numbers_of(words[place]) : Numbers();
  const auto nodes = static_cast<Number>(ports.size());
  if (nodes == 0 || nodes > kNodesMax || options.founders > nodes) return usage();
  if (command == "node") return start_node(words, ports);
  if (command == "client") {
    run_client(std::atoll(words[1].c_str()), ports);
    return kSucceeded;
  }

  static const std::map<std::string, Operation> kNames{
      {"add", kAdd}, {"remove", kRemove}, {"finalize", kFinalize}, {"members", kListMembers}};
  if (!kNames.contains(command)) return usage();
  const Name name{std::atoll(words[1].c_str()), folder.empty() ? kFirstLife : std::atoll(content_of(folder + "/life").c_str())};
  if (name.life == 0) return kFailed;  // the node has not started yet
  return operate(ports, (first.empty() ? random_number() : std::atoll(first.c_str())) % nodes, kNames.at(command), name);
}

}  // namespace
}  // namespace raftkv

int main(int count, char** arguments) { return raftkv::run_command({arguments + 1, arguments + count}); }
