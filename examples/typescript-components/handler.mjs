export async function handler() {
  return { bucket: process.env.UPLOADS_BUCKET, table: process.env.NOTES_TABLE };
}
