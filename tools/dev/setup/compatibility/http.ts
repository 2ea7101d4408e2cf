// The HTTP routes and the Prometheus metrics of running servers.
import { fieldsOf } from './json-fields.js';
import { sortedSet } from './releases.js';

const leaseRoutes = ['grant', 'revoke', 'timetolive', 'leases', 'keepalive'].map((name) => `lease/${name}`);

const gatewayRoutes = [
  ...['range', 'put', 'deleterange', 'txn', 'compaction', ...leaseRoutes].map((name) => `kv/${name}`),
  ...leaseRoutes,
  'watch',
  ...['lock', 'unlock'].map((name) => `lock/${name}`),
  ...['campaign', 'proclaim', 'leader', 'resign', 'observe'].map((name) => `election/${name}`),
  ...['list', 'add', 'remove', 'update', 'promote'].map((name) => `cluster/member/${name}`),
  ...['alarm', 'status', 'defragment', 'hash', 'hashkv', 'snapshot', 'transfer-leadership', 'downgrade'].map(
    (name) => `maintenance/${name}`,
  ),
  ...['status', 'authenticate'].map((name) => `auth/${name}`),
].map((route) => `/v3/${route}`);

/** Returns the routes that a member serves on its `http` address. */
export function memberRoutes(address: string): Promise<readonly string[]> {
  return getRoutes(address, ['/health', '/ready', '/metrics']);
}

/** Returns the routes that a member serves on its `etcd` address. */
export async function etcdRoutes(address: string): Promise<readonly string[]> {
  // An existing route rejects a malformed body with 400, without executing the request.
  const exists = async (path: string): Promise<boolean> => {
    const response = await fetch(`http://${address}${path}`, { method: 'POST', body: '{"a"}' });
    await response.text();
    return response.status === 400;
  };
  if (await exists('/v3/kv/absent'))
    throw new Error('the probe cannot distinguish unknown routes from known ones');
  const routes = [...(await getRoutes(address, ['/health', '/livez', '/readyz', '/version']))];
  for (const path of [...gatewayRoutes, '/v3beta/kv/range'])
    if (await exists(path)) routes.push(`POST ${path}`);
  return routes;
}

/** Returns the paths that respond, and the fields of those that respond with JSON. */
export async function getRoutes(address: string, paths: readonly string[]): Promise<readonly string[]> {
  const routes: string[] = [];
  for (const path of paths) {
    const response = await fetch(`http://${address}${path}`);
    const text = await response.text();
    const isJson = response.headers.get('content-type') === 'application/json';
    const fields = isJson ? fieldsOf(JSON.parse(text)).map((field) => `GET ${path} ${field}`) : [];
    // A readiness check responds with 503 if the machine is overloaded.
    if (response.ok || response.status === 503) routes.push(`GET ${path}`, ...fields);
  }
  return routes;
}

/** The labels whose values do not depend on the run. */
const stableLabels = new Set(['reason', 'action']);

/** Returns the type of each metric, and the label names of each series. */
export async function scrapeMetrics(address: string): Promise<readonly string[]> {
  const text = await (await fetch(`http://${address}/metrics`)).text();
  const types = [...text.matchAll(/^# TYPE (\w+) (\w+)$/gm)].map(([, name, type]) => `${name}: ${type}`);
  const series = [...text.matchAll(/^(\w+)\{(.*)\} /gm)].flatMap(([, name, labels = '']) =>
    [...labels.matchAll(/(\w+)="[^"]*"/g)].map(
      ([pair, label = '']) => `${name}{${stableLabels.has(label) ? pair : label}}`,
    ),
  );
  return sortedSet([...types, ...series]);
}
