import { parentPort, workerData } from 'node:worker_threads';
import { IntList } from '@synod/spec';
import { surroundedBy } from '../../values/show.js';
import { checksOf, noConstraints } from './checks.js';
import { expander } from './expand.js';
import type { LoadEngine } from './exploration.js';
import { entry } from './settle.js';
import { keysOf, StateTable } from './state-table.js';
import type { Ahead, Piece, WorkerStart } from './team.js';

const { options, search, port, results, table: memory } = workerData as WorkerStart;
const { load } = (await import(options.module)) as { readonly load: LoadEngine };
const engine = await load(options.from);
const keys = keysOf(engine);
// Where every step counts, the thread that takes them finds out which of them constraints leave out.
const checks = checksOf(search.steps ? { ...engine, ...noConstraints } : engine, search.check);
const table = new StateTable(keys.layout, memory);
const width = entry.row + keys.layout.stride;

/** The successors that are not known yet, or all. */
let found = new IntList();

function take(entries: Int32Array, at: number): number {
  const row = table.find(entries, at + entry.row, entries[at + entry.hash] as number);
  if (row >= 0 && !search.steps) return ~row;
  for (let i = at; i < at + width; i++) found.push(entries[i] as number);
  return row < 0 ? 0 : ~row;
}

const hand = expander(engine, table, keys.write, checks, { take });

/**
 * Expands rows ahead of their turn. If anything is wrong, or anything is said (`PrintT`, a warning), they are expanded again when it is their
 * turn: then what is found and said is what one thread finds and says.
 */
function ahead({ from, end }: Piece): Ahead | undefined {
  found = new IntList();
  const said = new Map<string, string>();
  const print = (text: string): unknown => said.set('', text);
  try {
    const problem = surroundedBy({ print, warnings: said }, () => hand.expand(from, end));
    if (problem === undefined && said.size === 0) {
      return { generated: hand.generated, entries: found.toArray() };
    }
  } catch {
    // It is thrown again when it is their turn.
  }
  return undefined;
}

port.on('message', (piece: Piece) => {
  if (piece.table !== undefined) table.attach(piece.table);
  port.postMessage(ahead(piece));
  Atomics.add(results, 0, 1);
  Atomics.notify(results, 0);
});
parentPort?.postMessage('ready');
