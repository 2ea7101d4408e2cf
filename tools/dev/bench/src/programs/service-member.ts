import { replicate, store } from '@synod/services';
import { reportStalls } from './stalls.js';
import { tlsOptions } from './tls-options.js';

// A store member, as `synod serve` runs it.
// Arguments: the id, the members as JSON, the data directory, the certificate directory or "", "stalls" to report
// stalls, and the trace directory or "".
const [id = '', members = '{}', data = '', certificates, stalls, trace = ''] = process.argv.slice(2);
if (stalls === 'stalls') reportStalls();

const member = await replicate(store, {
  id,
  members: JSON.parse(members) as Record<string, string>,
  data,
  check: false,
  // Large enough to keep the whole run.
  ...(trace !== '' && { rotatingTrace: { directory: trace, maxBytes: 2 ** 30 } }),
  ...tlsOptions(certificates),
});
process.once('SIGTERM', () => void member.stop());
process.on('SIGUSR2', () => member.takeSnapshot());
await member.stopped;
