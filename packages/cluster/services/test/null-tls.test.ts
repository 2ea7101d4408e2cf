import { expect, test } from 'vitest';
import { servedMembers } from './etcd/served-members.js';

test('tls: null is the same as no tls', async () => {
  const { start, initialMembers } = await servedMembers('a1');
  await initialMembers[0].stop();
  const member = await start('a1', { tls: null });
  expect(member.etcd).toMatch(/^http:/);
  expect(await member.call('Put', { key: Buffer.from('k') })).toHaveLength(1);
});
