import type { TraceHeader } from '@synod/state-space/internal';

/** The number of the membership configuration that a trace belongs to, if its header has one. */
export function configurationNumber({ meta }: Pick<TraceHeader, 'meta'>): number | undefined {
  if (typeof meta !== 'object' || meta === null || Array.isArray(meta)) return undefined;
  const { configuration } = meta as { readonly configuration?: unknown };
  return Number.isSafeInteger(configuration) ? (configuration as number) : undefined;
}
