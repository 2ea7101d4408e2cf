import { expect, it } from 'vitest';
import { clusterCommand } from './handler.js';

const defaults = { nodes: 3, bound: 10 };

it.each([
  [{ services: true, log: true }, /--services without --log and --propose/],
  [{ services: true, propose: 'A' }, /--services without --log and --propose/],
  [{ services: true, nodes: 5 }, /3 nodes: leave out --nodes/],
  [{ services: true, rounds: 0 }, /--rounds must be at least 1/],
  [{ life: 1, earlier: '/nowhere' }, /nowhere has no built clone of synod/],
  [{ seed: 1 }, /--seed is for --rounds, --log, --services, --life and --soak/],
])('synod cluster rejects %j and says what to do', async (options, message) => {
  await expect(clusterCommand({ ...defaults, ...options })).rejects.toThrow(message);
});
