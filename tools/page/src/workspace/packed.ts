// Turns files into a token for a link. A small one holds the files, and a large one names a copy in this tab.
import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';

/** Browsers accept longer links, but not everything that links are pasted into. */
const maxTokenLength = 30_000;
/** Compressing more would block the page for seconds, and the result would not fit in the tab's storage. */
const maxStoredLength = 50_000_000;
const base64 = { alphabet: 'base64url' } as const;

const prefixes = { tab: 'tab.', memory: 'memory.' } as const;
const tokens = new WeakMap<object, string>();
/** The latest data that no link could hold, so that the back button finds it even without storage. */
const recent = new Map<string, unknown>();
const maxRecent = 8;

/** Where the files of a token are. */
export function placeOf(token: string): 'link' | keyof typeof prefixes {
  return token.startsWith(prefixes.tab) ? 'tab' : token.startsWith(prefixes.memory) ? 'memory' : 'link';
}

/** @param owner the object that the data is derived from, which is packed only once */
export function pack(owner: object, data: unknown): string {
  const token = tokens.get(owner) ?? newToken(data);
  tokens.set(owner, token);
  return token;
}

/** Makes `pack` return a token that has just been unpacked. */
export function remember<Owner extends object>(owner: Owner, token: string): Owner {
  tokens.set(owner, token);
  return owner;
}

function newToken(data: unknown): string {
  const json = JSON.stringify(data);
  const text =
    json.length > maxStoredLength
      ? undefined
      : deflateSync(strToU8(json), { level: 3 }).toBase64({ ...base64, omitPadding: true });
  if (text !== undefined && text.length <= maxTokenLength) return text;
  const id = Math.random().toString(36).slice(2);
  const token = (text !== undefined && store(prefixes.tab + id, text) ? prefixes.tab : prefixes.memory) + id;
  recent.set(token, data);
  if (recent.size > maxRecent) recent.delete(recent.keys().next().value as string);
  return token;
}

/** If the storage is full, the copies that are not in use make room. */
function store(token: string, text: string, isRetry = false): boolean {
  try {
    const stale = Object.keys(sessionStorage).filter(
      (name) => isRetry && name.startsWith(prefixes.tab) && !location.hash.includes(name),
    );
    for (const name of stale) sessionStorage.removeItem(name);
    sessionStorage.setItem(token, text);
    return true;
  } catch {
    return !isRetry && store(token, text, true);
  }
}

/** Returns undefined if the token is damaged, or names a copy that this tab does not have. */
export function unpack(token: string): unknown {
  try {
    const text = placeOf(token) === 'link' ? token.slice(0, maxTokenLength) : undefined;
    const inflate = (packed: string): unknown =>
      JSON.parse(strFromU8(inflateSync(Uint8Array.fromBase64(packed, base64))));
    return recent.get(token) ?? inflate(text ?? sessionStorage.getItem(token) ?? '');
  } catch {
    return undefined;
  }
}
