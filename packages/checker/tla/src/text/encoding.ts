import {
  createTranscoder,
  decode,
  invalidBytesMessage,
  type Reject,
  requireValid,
  type Transcoder,
} from '@synod/text/internal';
import { InputError, type Place } from '../error.js';

function rejectAt(place: Place): Reject {
  return (message, line) =>
    new InputError('encoding', message, { ...place, line: (place.line ?? 1) + line - 1 });
}

/**
 * Decodes a file as UTF-8, or as its byte-order mark says. Invalid bytes are left to Synod's parsers, which ignore them
 * in a comment and reject them in a value.
 *
 * @param content a string only loses its mark
 * @param place the file, for error messages
 * @throws InputError `encoding` for UTF-16 without a byte-order mark
 */
export function decodeText(content: Uint8Array | string, place: Place = {}): string {
  return decode(content, rejectAt(place));
}

/**
 * Returns a decoded text that has no comments.
 *
 * @throws InputError `encoding`, with the line, if its file has invalid bytes
 */
export function validText(text: string, place: Place): string {
  return requireValid(text, rejectAt(place));
}

/** The error for a value with invalid bytes. */
export function invalidBytesError(place: Place): InputError {
  return new InputError('encoding', invalidBytesMessage, place);
}

/** Converts a file to UTF-8, chunk by chunk. It throws an InputError `encoding` for UTF-16 without a byte-order mark. */
export function transcoderFor(file: string | undefined): Transcoder {
  return createTranscoder(rejectAt({ file }));
}
