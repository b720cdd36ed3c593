// Tested by tests/simulator/tracer/disk_test.cpp.
#include "src/simulator/tracer/files/sparse_copy.hpp"

#include <algorithm>

namespace clio::tracer {

void SparseCopy::load(const RealFile& file, ByteRange bytes) {
  constexpr std::size_t kBytesMax = std::size_t{2} << 30;
  clear(bytes);
  for (const auto& [offset, piece] : file.pieces(kBytesMax, bytes.begin, bytes.end)) {
    const off_t begin = std::max(offset, bytes.begin), end = std::min(offset + std::ssize(piece), bytes.end);
    if (begin < end) write(begin, {piece.begin() + (begin - offset), piece.begin() + (end - offset)});
  }
  if (blocks.size() * kBlockBytes > kBytesMax) give_up_on_disk(file.path(), "the mapped file contains more than 2 GiB of data");
}

void SparseCopy::write(off_t offset, std::string_view bytes) {
  while (!bytes.empty()) {
    const std::string_view part = bytes.substr(0, static_cast<std::size_t>(kBlockBytes - offset % kBlockBytes));
    std::string& block = blocks.try_emplace(start_of_block(offset), kBlockBytes, '\0').first->second;
    std::ranges::copy(part, block.begin() + offset % kBlockBytes);
    offset += std::ssize(part);
    bytes.remove_prefix(part.size());
  }
}

void SparseCopy::clear(ByteRange bytes) {
  if (bytes.begin >= bytes.end) return;
  for (auto entry = blocks.lower_bound(start_of_block(bytes.begin)); entry != blocks.end() && entry->first < bytes.end;) {
    const off_t begin = std::max<off_t>(bytes.begin - entry->first, 0), end = std::min(bytes.end - entry->first, kBlockBytes);
    std::fill(entry->second.begin() + begin, entry->second.begin() + end, '\0');
    entry = end - begin == kBlockBytes ? blocks.erase(entry) : std::next(entry);
  }
}

std::string SparseCopy::block_at(off_t offset) const {
  const auto found = blocks.find(offset);
  return found == blocks.end() ? std::string(kBlockBytes, '\0') : found->second;
}

}  // namespace clio::tracer
