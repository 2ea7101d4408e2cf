import { expect, test } from 'vitest';
import { hostToBind } from './exposure.js';

test.each(['127.0.0.1', '127.9.8.7', '::1', '0:0:0:0:0:0:0:1', '::ffff:127.0.0.1'])(
  '%s is loopback',
  async (host) => {
    expect(await hostToBind({ host, port: 1 }, {})).toBe(host);
  },
);

test.each(['0.0.0.0', '0', '::', '::ffff:0.0.0.0', '::ffff:10.0.0.1', '128.0.0.1', 'fe80::1'])(
  '%s needs certificates or insecure',
  async (host) => {
    const address = { host, port: 1 };
    await expect(hostToBind(address, {})).rejects.toMatchObject({ code: 'insecure-port' });
    expect(await hostToBind(address, { tls: {} })).toBe(host);
    expect(await hostToBind(address, { insecure: true })).toBe(host);
  },
);

test('a name is bound by the address that was checked', async () => {
  expect(await hostToBind({ host: '127.1', port: 1 }, {})).toBe('127.0.0.1');
});
