import { assertEquivalent } from 'synod/conformance';
import { ReadWriteLock } from './lock.ts';

type Call = { type: 'read' | 'write' | 'release' | 'cancel' | 'downgrade'; client: string };

function reduce(lock: ReadWriteLock, { type, client }: Call): ReadWriteLock {
  const copy = Object.assign(new ReadWriteLock(), structuredClone(lock));
  copy[type](client);
  return copy;
}
const view = ({ holders, waiting }: ReadWriteLock) => ({ holders: new Set(holders), waiting });
export const program = { initial: new ReadWriteLock(), reduce, view };
export const check = () => assertEquivalent('lock/Lock.tla', program);
