import { replicate, store } from '@synod/services';
import { reportStalls } from './stalls.js';
import { tlsOptions } from './tls-options.js';

// A store member, as `synod serve` runs it.
// Arguments: the id, the members as JSON, the data directory, the certificate directory or "", and "stops" to report
// stalls.
const [id = '', members = '{}', data = '', certificates, stops] = process.argv.slice(2);
if (stops === 'stops') reportStalls();

const member = await replicate(store, {
  id,
  members: JSON.parse(members) as Record<string, string>,
  data,
  check: false,
  ...tlsOptions(certificates),
});
process.once('SIGTERM', () => void member.stop());
process.on('SIGUSR2', () => member.takeSnapshot());
await member.stopped;
