#pragma once

namespace clio {

/// Hands what was freed back to the system, where the allocator keeps it: a search that ended at its limit leaves a heap in pieces, and the next one would take its own on top. Costs up to milliseconds: not for what is done often.
void give_back_memory();

/// From now on the allocator returns every large block to the system when it is freed. Otherwise the tables that a search has outgrown
/// stay resident, which adds up to half to its memory. It concerns the whole process, so only a program may ask for it.
void give_back_large_blocks_at_once();

}  // namespace clio
