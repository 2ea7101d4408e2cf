import type { MemberConfiguration } from '@synod/services';
import { InputError, parseJson } from '@synod/tla';

/** Errors of the runtime, the recorder and services that a user can do something about, as the command line says such things: in one line. */
export async function withUserErrors<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!isUserError(error) && !isServiceError(error)) throw error;
    throw new InputError(error.code, error.message.replace(/\s*\n\s*/g, ' '), undefined, { cause: error });
  }
}

/** Told by name, since their classes are loaded only where they are needed. */
export function isUserError(error: unknown): error is Error & { readonly code: string } {
  return error instanceof Error && (error.name === 'RuntimeError' || error.name === 'RecorderError');
}

/** An error of a member of a service, or of a client of one. */
export function isServiceError(error: unknown): error is Error & { readonly code: string } {
  return error instanceof Error && (error.name === 'ServiceError' || error.name === 'CompactedError');
}

/** The configuration of a member of a store. @param id the one with an address of this machine, unless given */
export async function ownMember(config: string, id: string | undefined): Promise<MemberConfiguration> {
  const { memberConfiguration, readServerConfiguration } = await import('@synod/services');
  return memberConfiguration(await configured(readServerConfiguration, config), id);
}

/**
 * Reads a configuration. Where it is not JSON, the error has the line and the cause, such as a comment: its own reader knows neither.
 *
 * @throws InputError, or what `read` throws
 */
export async function configured<T>(read: (file: string) => T, file: string): Promise<T> {
  try {
    return read(file);
  } catch (error) {
    const { readJsonText } = await import('@synod/runtime/internal');
    if (isUserError(error) && error.cause instanceof SyntaxError) parseJson(readJsonText(file), { file });
    throw error;
  }
}
