import { replicate, store } from '@synod/services';
import { tellStops, tlsOptions } from './stops-and-certificates.js';

// A member of the key-value store, as `synod serve` runs it.
// Arguments: the id, the members as JSON, the folder, that of the certificates or nothing, and "stops" to hear of those.
const [id = '', members = '{}', data = '', certificates, stops] = process.argv.slice(2);
if (stops === 'stops') tellStops();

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
