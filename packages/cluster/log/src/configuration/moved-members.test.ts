import { expect, it } from 'vitest';
import type { LogStatus } from '../status.js';
import { findMovedPeers, reachableAddress } from './moved-members.js';
import type { ReconfigurationState } from './state.js';

it('uses a configured address only while the peer is there, and not at the stored one', async () => {
  const configuration = { members: { a2: { address: 'stored', disk: 'own' } } };
  const state = {
    options: { id: 'a1', members: { a2: 'configured' } },
    current: { store: { beginning: { configuration } } },
    moved: new Map(),
  } as unknown as ReconfigurationState;
  const addressWith = async (disks: Readonly<Record<string, string>>): Promise<string> => {
    await findMovedPeers(state, async (address) => ({ disk: disks[address] }) as LogStatus);
    return reachableAddress(state, 'a2', 'stored');
  };
  expect(await addressWith({})).toBe('stored');
  expect(await addressWith({ configured: 'other' })).toBe('stored');
  expect(await addressWith({ configured: 'own', stored: 'other' })).toBe('configured');
  expect(reachableAddress(state, 'a2', 'replaced')).toBe('replaced');
  expect(await addressWith({ configured: 'own', stored: 'own' })).toBe('stored');
});
