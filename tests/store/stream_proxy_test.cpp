// A proxy holds back what a cut network holds back, and nothing is lost or overtakes.
#include "src/simulator/runtime/stream_proxy.hpp"

#include <gtest/gtest.h>

#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>
#include <string>

namespace clio {
namespace {

using boost::asio::ip::tcp;
using run::Network;

class StreamProxies : public testing::Test {
 protected:
  StreamProxies()
      : acceptor_(io_, tcp::endpoint(boost::asio::ip::address_v4::loopback(), 0)),
        proxy_(io_, {.target = acceptor_.local_endpoint().port(),
                     .node = 1,
                     .who = [this](std::uint16_t) { return who_; },
                     .fate =
                         [this](run::Endpoint from, run::Endpoint to) {
                           passed_ += std::to_string(from) + ">" + std::to_string(to) + " ";
                           return Network::Fate{.loss = ++fates_ <= cut_for_ ? Network::Loss::cut : Network::Loss::none, .delay = 100};
                         }}),
        opener_(io_),
        server_(io_) {}

  /// Sends a text through the proxy and returns what arrives.
  std::string through(const std::string& text) {
    opener_.connect({boost::asio::ip::address_v4::loopback(), proxy_.port()});
    acceptor_.async_accept(server_, [](boost::system::error_code) {});
    boost::asio::write(opener_, boost::asio::buffer(text));
    while (!server_.is_open()) io_.run_one();
    std::string arrived(text.size(), ' ');
    bool over = false;
    boost::asio::async_read(server_, boost::asio::buffer(arrived), [&over](boost::system::error_code, std::size_t) { over = true; });
    while (!over) io_.run_one();
    return arrived;
  }

  boost::asio::io_context io_;
  tcp::acceptor acceptor_;
  std::optional<run::Endpoint> who_ = 0;
  int cut_for_ = 0, fates_ = 0;
  std::string passed_;
  StreamProxy proxy_;
  tcp::socket opener_, server_;
};

TEST_F(StreamProxies, HoldBackWhatNodesSendWhileTheNetworkIsCut) {
  cut_for_ = 5;
  EXPECT_EQ(through("hello"), "hello");
  EXPECT_EQ(passed_, "0>1 0>1 0>1 0>1 0>1 0>1 ");
}

TEST_F(StreamProxies, PassOnLongStreamsInOrder) {
  std::string text;
  while (text.size() < 100'000) text += std::to_string(text.size()) + ",";  // in several parts
  EXPECT_EQ(through(text), text);
  EXPECT_GT(fates_, 1);
}

TEST_F(StreamProxies, ServeClientsWhateverTheNetworkDoes) {
  who_.reset();
  EXPECT_EQ(through("hello"), "hello");
  EXPECT_EQ(fates_, 0);
}

}  // namespace
}  // namespace clio
