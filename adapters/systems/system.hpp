#pragma once

#include <CLI/CLI.hpp>
#include <memory>
#include <nlohmann/json.hpp>
#include <random>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/systems/access.hpp"
#include "adapters/systems/timed_socket.hpp"

namespace clio::systems {

// What the programs clio-redis, clio-etcd, ... have in common. `clio record --system NAME` runs clio-NAME three times, each time with the
// same settings:
//
//     clio-redis servers --nodes 3 --reads any        which processes make such a store? Prints a Launch as a server file and ends
//     clio-redis ready   --nodes 3 --reads any --at ...   ends with status 0 once they all take part
//     clio-redis client  --nodes 3 --reads any --at ...   a client of docs/clients.md, one for each session
//
// So Clio starts servers, stands between them, breaks them and ends them, and knows nothing of any store; and a store's program knows its
// client library and its configuration, and nothing of faults.

using Json = nlohmann::ordered_json;

/// What all systems can be asked for. `reads` and `object` are among those that the system has.
struct Settings {
  std::size_t nodes = 3;
  std::string reads;
  std::string object;
  std::vector<std::string> at;  ///< HOST:PORT of each server, in the order of nodes
  Access access;
  int timeout_ms = 1000;  ///< for an answer; below the time after which Clio gives up on a client

  /// "n1" for the second server; another address is its own name.
  [[nodiscard]] std::string node_at(std::string_view address) const;
};

/// A process of a store, as in a server file (docs/formats/server-file.md). Its command and its files may hold placeholders.
struct Process {
  std::size_t node = 0;  ///< crashes, pauses and is cut off with it; Settings::nodes: with none
  std::string name;
  std::string command;
  std::vector<std::pair<std::string, std::string>> files;  ///< by name; written into {folder} while that is new
  bool fenced = false;                                     ///< `watch` may end it with SIGKILL
};

/// A store of its own: its processes, and what `ready` and `client` are told about them beside the settings.
struct Launch {
  std::vector<Process> processes;
  std::string arguments = "--at {addresses}";
  std::vector<std::string> ports = {};  ///< the names of further ports
  std::vector<std::string> translated_ports = {};
  std::string leader = {};  ///< as in a server file
};

/// What a client was asked: {"op":"write","key":"k0","value":5}.
class Request {
 public:
  explicit Request(Json members) : members_(std::move(members)) {}
  [[nodiscard]] std::string op() const { return members_.at("op").get<std::string>(); }
  [[nodiscard]] std::string key() const { return members_.at("key").get<std::string>(); }
  [[nodiscard]] const Json& operator[](const char* name) const { return members_.at(name); }
  /// A value as stores keep it: its JSON text.
  [[nodiscard]] std::string text(const char* name) const { return members_.at(name).dump(); }

 private:
  Json members_;
};

/// What became of it. The three outcomes are those of docs/clients.md.
class Answer {
 public:
  static Answer done() { return Answer("ok"); }
  static Answer done(const char* member, Json answer) { return Answer("ok").with(member, std::move(answer)); }
  /// It did not happen and never will.
  static Answer refused(std::string why) { return Answer("fail").with("why", std::move(why)); }
  /// It may have happened, or may yet.
  static Answer unknown(std::string why) { return Answer("unknown").with("why", std::move(why)); }

  /// Who answered, and how much of the store's history it had.
  Answer by(std::string node, std::int64_t version) && { return std::move(*this).with("node", std::move(node)).with("version", version); }
  Answer by(std::string node) && { return std::move(*this).with("node", std::move(node)); }
  [[nodiscard]] const Json& json() const { return members_; }

 private:
  explicit Answer(const char* status) : members_{{"status", status}} {}
  Answer with(const char* name, Json value) && {
    members_[name] = std::move(value);
    return std::move(*this);
  }
  Json members_;
};

class Client {
 public:
  virtual ~Client() = default;
  [[nodiscard]] virtual Answer ask(const Request& request) = 0;
};

/// A kind of store.
class System {
 public:
  virtual ~System() = default;
  [[nodiscard]] virtual std::string name() const = 0;
  [[nodiscard]] virtual std::vector<std::string> reads() const = 0;    ///< who may answer reads, the usual first
  [[nodiscard]] virtual std::vector<std::string> objects() const = 0;  ///< what keys may hold, the usual first
  [[nodiscard]] virtual UrlForm url_form() const { return {}; }
  /// Settings of its own, which all three actions take.
  virtual void add_options(CLI::App&) {}
  [[nodiscard]] virtual Launch servers(const Settings& settings) const = 0;
  /// What is not yet as it was asked for, in words; empty: nothing.
  [[nodiscard]] virtual std::string missing(const Settings& settings) const = 0;
  [[nodiscard]] virtual std::unique_ptr<Client> client(const Settings& settings) const = 0;
  /// Replaces a primary that fails, for ever, where a store leaves that to others: a process of the Launch.
  virtual void watch(const Settings& settings) const;
};

/// The main() of a system's program.
[[nodiscard]] int run(System& system, int argc, char** argv);

/// What a store kept of a value, or, if that is no JSON, the text itself.
[[nodiscard]] Json value_of(std::string_view text);
/// The number of the session that this client is (docs/clients.md): sessions begin with different servers.
[[nodiscard]] std::size_t session();
/// What a session leaves to chance, which the run's seed repeats.
[[nodiscard]] std::mt19937_64 random_of_session();

}  // namespace clio::systems
