import type { MemoryLimit } from '@synod/compiler/explore/internal';
import { thousands } from '@synod/tla/internal';

const names: Readonly<Record<MemoryLimit['kind'], string>> = {
  states: "the states' share of the machine's memory",
  heap: "Node's heap",
  'java-heap': "Java's heap",
  machine: "the machine's memory",
  allocation: 'the largest value or table that Node could allocate',
};

/** Names the limit and its size, in the unit of Node's and Java's options. */
export function describeMemoryLimit({ kind, bytes }: MemoryLimit): string {
  return bytes === undefined ? names[kind] : `${names[kind]}, ${thousands(Math.ceil(bytes / 2 ** 20))} MiB`;
}
