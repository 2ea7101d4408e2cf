import { expect, it } from 'vitest';
import { clusterCommand } from './handler.js';

const defaults = { nodes: 3, decisionTimeout: 10 };

it.each([
  [{ services: true, log: true }, /--services .* cannot be used with --log or --propose/],
  [{ services: true, propose: 'A' }, /--services .* cannot be used with --log or --propose/],
  [{ services: true, nodes: 5 }, /3 nodes: omit --nodes/],
  [{ services: true, rounds: 0 }, /--rounds must be at least 1/],
  [{ lifecycle: 1, upgradeFrom: '/nowhere' }, /nowhere is not a built clone of synod/],
  [{ seed: 1 }, /--seed requires --rounds, --log, --services, --lifecycle, --deployments or --soak/],
  [{ deployments: true, services: true }, /--deployments is a separate test/],
])('synod cluster rejects %j and says what to do', async (options, message) => {
  await expect(clusterCommand({ ...defaults, ...options })).rejects.toThrow(message);
});
