// The simulator's TCP has no headers, so they are made up here. A packet is captured when it arrives, and a connection delivers its bytes
// once and in order. So every stream is whole, and what was lost shows only as a delay.
//
// The blocks follow draft-ietf-opsawg-pcapng, and the headers RFC 791, 9293 and 768. Everything is big-endian, which the section's first
// block declares. The checksums of TCP and UDP stay 0, and Wireshark does not test them unless it is asked to.
//
// Tested by tests/testing/gate/capture_test.cpp.
#include "src/simulator/runtime/capture.hpp"

#include <algorithm>
#include <ostream>

#include "src/simulator/tracer/network/endpoint.hpp"
#include "src/simulator/tracer/simulator.hpp"

namespace clio {
namespace {

constexpr std::uint8_t kFin = 1, kSyn = 2, kRst = 4, kPsh = 8, kAck = 16;
constexpr std::uint8_t kProtocolTcp = 6, kProtocolUdp = 17;
constexpr std::size_t kIpHeaderBytes = 20, kUdpHeaderBytes = 8, kIpPacketMax = 65'535, kSegmentMax = 65'000;

/// The lowest `Bytes` bytes of the number, the highest first.
template <int Bytes>
std::string big_endian(std::uint64_t number) {
  std::string bytes;
  for (int shift = 8 * (Bytes - 1); shift >= 0; shift -= 8) bytes += static_cast<char>(number >> shift);
  return bytes;
}

std::string padded_to_words(std::string bytes) {
  bytes.resize((bytes.size() + 3) / 4 * 4);
  return bytes;
}

void write_block(std::ostream& out, std::uint32_t type, const std::string& body) {
  const std::string padded = padded_to_words(body), length = big_endian<4>(padded.size() + 12);
  out << big_endian<4>(type) << length << padded << length;
}

std::uint32_t checksum_of(std::string_view header) {
  std::uint32_t sum = 0;
  for (std::size_t i = 0; i < header.size(); ++i) sum += static_cast<unsigned char>(header[i]) * (i % 2 == 0 ? 256U : 1U);
  while (sum > 0xFFFF) sum = (sum & 0xFFFFU) + (sum >> 16);
  return ~sum;
}

}  // namespace

void Capture::add(const tracer::Packet& packet, run::Time at) {
  using enum tracer::Packet::Kind;
  if (is_full()) return;
  const Flow flow{packet.from, packet.to, packet.from_port, packet.to_port};
  hosts_ = std::max({hosts_, flow.from + 1, flow.to + 1});
  if (packet.kind == datagram) {
    const std::string_view bytes = packet.bytes.substr(0, kIpPacketMax - kIpHeaderBytes - kUdpHeaderBytes);  // IPv6 takes a little more
    const std::string ports = big_endian<2>(flow.from_port) + big_endian<2>(flow.to_port);
    return add_ip(flow, at, kProtocolUdp, (ports + big_endian<2>(kUdpHeaderBytes + bytes.size()) + big_endian<2>(0)).append(bytes));
  }
  if (packet.kind == connect) {  // another first number tells Wireshark that these ports have a new connection
    next_[flow] = next_[flow.reversed()] = static_cast<std::uint32_t>(packets_.size() + 1) * 1'000'003U;
    return add_segment(flow, at, kSyn);
  }
  if (!next_.contains(flow)) return;  // a reset that refuses a datagram
  if (packet.kind == accept) {
    add_segment(flow, at, kSyn | kAck);
    return add_segment(flow.reversed(), at, kAck);
  }
  if (packet.kind != data) return add_segment(flow, at, (packet.kind == close ? kFin : kRst) | kAck);
  for (std::size_t done = 0; done < packet.bytes.size(); done += kSegmentMax)
    add_segment(flow, at, kPsh | kAck, packet.bytes.substr(done, kSegmentMax));
}

void Capture::add_segment(const Flow& flow, run::Time at, std::uint8_t flags, std::string_view bytes) {
  constexpr std::uint32_t kLargestWindowScale = 0x01'03'03'0E;  // no bare acknowledgement is captured, so a small window would look full
  constexpr std::uint32_t kSegmentSize = 0x02'04'00'00 + kSegmentMax;
  const bool is_syn = (flags & kSyn) != 0;
  std::string segment = big_endian<2>(flow.from_port) + big_endian<2>(flow.to_port) + big_endian<4>(next_[flow]) +
                        big_endian<4>((flags & kAck) != 0 ? next_[flow.reversed()] : 0) + big_endian<1>(is_syn ? 0x70 : 0x50) +
                        big_endian<1>(flags) + big_endian<2>(0xFFFF) + big_endian<4>(0);
  if (is_syn) segment += big_endian<4>(kSegmentSize) + big_endian<4>(kLargestWindowScale);
  next_[flow] += static_cast<std::uint32_t>(bytes.size()) + ((flags & (kSyn | kFin)) != 0 ? 1 : 0);
  add_ip(flow, at, kProtocolTcp, segment.append(bytes));
}

void Capture::add_ip(const Flow& flow, run::Time at, std::uint8_t protocol, std::string_view rest) {
  constexpr std::uint32_t kVersionAndLength = 0x4500, kDoNotFragment = 0x4000, kTimeToLive = 64;
  const std::string before = big_endian<2>(kVersionAndLength) + big_endian<2>(kIpHeaderBytes + rest.size()) +
                             big_endian<4>(kDoNotFragment) + big_endian<1>(kTimeToLive) + big_endian<1>(protocol);
  const std::string addresses = big_endian<4>(tracer::ip_of(flow.from)) + big_endian<4>(tracer::ip_of(flow.to));
  packets_.emplace_back(at, (before + big_endian<2>(checksum_of(before + addresses)) + addresses).append(rest));
  bytes_ += packets_.back().second.size() + sizeof packets_.back();
}

void Capture::write(std::ostream& out, const std::vector<std::string>& nodes) const {
  constexpr std::uint32_t kSection = 0x0A0D0D0A, kInterface = 1, kNames = 4, kPacket = 6;
  constexpr std::uint32_t kByteOrder = 0x1A2B3C4D, kVersion = 0x0001'0000, kRawIp = 101, kNameOfIpv4 = 1;
  constexpr run::Time kDay = 86'400 * run::kSecond;  // the start of the servers comes before midnight
  write_block(out, kSection, big_endian<4>(kByteOrder) + big_endian<4>(kVersion) + big_endian<8>(UINT64_MAX));
  write_block(out, kInterface, big_endian<2>(kRawIp) + big_endian<2>(0) + big_endian<4>(kIpPacketMax));
  std::string names;
  for (std::uint32_t host = 0; host < hosts_; ++host) {
    const std::string record = big_endian<4>(tracer::ip_of(host)) + (host < nodes.size() ? nodes[host] : "client") + '\0';
    names += big_endian<2>(kNameOfIpv4) + big_endian<2>(record.size()) + padded_to_words(record);
  }
  write_block(out, kNames, names + big_endian<4>(0));
  const run::Time midnight = (began_ / kDay + 1) * kDay;
  for (const auto& [at, packet] : packets_) {
    std::string body = big_endian<4>(0) + big_endian<8>(static_cast<std::uint64_t>(midnight + at - began_));
    write_block(out, kPacket, body.append(big_endian<4>(packet.size())).append(big_endian<4>(packet.size())).append(packet));
  }
}

}  // namespace clio
