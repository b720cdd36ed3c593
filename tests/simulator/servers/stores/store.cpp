// A small store with threads and a condition variable (see client.py). It logs what would differ between two real runs.
//     store ID FOLDER PORT,PORT,...

#include <netdb.h>
#include <unistd.h>

#include <chrono>
#include <condition_variable>
#include <ctime>
#include <fstream>
#include <iostream>
#include <map>
#include <mutex>
#include <random>
#include <sstream>
#include <string>
#include <thread>
#include <utility>

namespace {

struct Store {
  std::map<std::string, std::string> registers;
  std::fstream disk;
  std::mutex mutex;
  std::condition_variable changed;
};

/// Connects or binds a new socket to a port of localhost. Returns -1 if that fails.
int attached(const std::string& port, int (*attach)(int, const sockaddr*, socklen_t)) {
  const addrinfo hints{.ai_family = AF_INET, .ai_socktype = SOCK_STREAM};
  addrinfo* found = nullptr;
  if (getaddrinfo("localhost", port.c_str(), &hints, &found) != 0) return -1;
  const int descriptor = socket(AF_INET, SOCK_STREAM, 0), on = 1;
  setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  const bool done = attach(descriptor, found->ai_addr, found->ai_addrlen) == 0;
  freeaddrinfo(found);
  if (!done) close(descriptor);
  return done ? descriptor : -1;
}

void serve(Store& store, int client) {
  std::string request(4096, '\0'), op, key, value;
  const ssize_t size = read(client, request.data(), request.size());
  std::istringstream words(request.substr(0, size > 0 ? static_cast<std::size_t>(size) : 0));
  const std::lock_guard lock(store.mutex);
  while (words >> op >> key >> value) {
    if (std::exchange(store.registers[key], value) == value) continue;
    store.disk << key << ' ' << value << '\n' << std::flush;
    std::cerr << op + ' ' + key + ' ' << std::chrono::system_clock::now().time_since_epoch().count() << ' ' << gettid() << ' ' << &op
              << '\n';
    store.changed.notify_all();
  }
  const std::string reply = op != "get" ? "ok\n" : store.registers.contains(key) ? store.registers[key] + '\n' : "null\n";
  send(client, reply.data(), reply.size(), MSG_NOSIGNAL);
  close(client);
}

void replicate(Store& store, const std::string& port) {
  for (std::random_device random;;) {
    std::ostringstream copies;
    std::unique_lock lock(store.mutex);
    store.changed.wait_for(lock, std::chrono::milliseconds(100 + random() % 200));
    for (const auto& [key, value] : store.registers) copies << "copy " << key << ' ' << value << '\n';
    lock.unlock();
    if (const int backup = attached(port, connect); backup >= 0) {
      send(backup, copies.str().data(), copies.str().size(), MSG_NOSIGNAL);
      close(backup);
    }
  }
}

}  // namespace

int main(int count, char** arguments) {
  if (count != 4) return 2;
  Store store;
  const std::string node = arguments[1], path = std::string(arguments[2]) + "/log";
  std::ifstream before(path);
  for (std::string key, value; before >> key >> value;) store.registers[key] = value;
  store.disk.open(path, std::ios::app);
  std::cerr << "starts " << getpid() << ' ' << &store << ' ' << std::clock() << ' ' << std::thread::hardware_concurrency() << '\n';
  std::istringstream ports(arguments[3]);
  int listener = -1, number = 0;
  for (std::string port; std::getline(ports, port, ','); ++number) {
    if (std::to_string(number) == node)
      listener = attached(port, bind);
    else if (node == "0")
      std::thread(replicate, std::ref(store), port).detach();
  }
  if (listen(listener, SOMAXCONN) != 0) _exit(1);
  while (true) std::thread(serve, std::ref(store), accept(listener, nullptr, nullptr)).detach();
}
