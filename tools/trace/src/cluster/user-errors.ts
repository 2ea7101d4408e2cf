import type { MemberConfiguration } from '@synod/services/internal';
import { InputError } from '@synod/tla';
import { parseJson } from '@synod/tla/internal';

/** Converts user-facing errors of the runtime, the trace recorder and the services to one-line `InputError`s. */
export async function withUserErrors<T>(action: () => Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    if (!isUserError(error) && !isServiceError(error)) throw error;
    throw new InputError(error.code, error.message.replace(/\s*\n\s*/g, ' '), undefined, { cause: error });
  }
}

/**
 * Whether the error is a user-facing error from the runtime or the trace recorder. It checks `error.name` instead of
 * using `instanceof`, because the error classes' packages are loaded lazily.
 */
export function isUserError(error: unknown): error is Error & { readonly code: string } {
  return error instanceof Error && (error.name === 'RuntimeError' || error.name === 'RecorderError');
}

/** Whether the error comes from a service member or client. */
export function isServiceError(error: unknown): error is Error & { readonly code: string } {
  return error instanceof Error && (error.name === 'ServiceError' || error.name === 'CompactedError');
}

/** Reads a store member's configuration. @param id defaults to the member with a local address */
export async function readMemberConfig(config: string, id: string | undefined): Promise<MemberConfiguration> {
  const { memberConfiguration, readServerConfiguration } = await import('@synod/services/internal');
  return memberConfiguration(await readConfigFile(readServerConfiguration, config), id);
}

/**
 * Reads a configuration file. If the JSON is invalid, parses it again to report the line and the cause (such as a
 * comment), because `read` reports neither.
 *
 * @throws InputError, or whatever `read` throws
 */
export async function readConfigFile<T>(read: (file: string) => T, file: string): Promise<T> {
  try {
    return read(file);
  } catch (error) {
    const { readJsonText } = await import('@synod/runtime/internal');
    if (isUserError(error) && error.cause instanceof SyntaxError) parseJson(readJsonText(file), { file });
    throw error;
  }
}
