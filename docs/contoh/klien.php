<?php
function post(string $path, array $case): string {
    $answer = file_get_contents(getenv('PBJ_URL') . "/api$path", false, stream_context_create(['http' => [
        'method' => 'POST',
        'header' => ['Authorization: Bearer ' . getenv('KUNCI'), 'Content-Type: application/json'],
        'content' => json_encode($case),
        'ignore_errors' => true,
    ]]));
    if (!str_contains($http_response_header[0] ?? '', ' 200')) throw new RuntimeException((string) $answer);
    return $answer;
}

$case = [
    'kasus' => 'tender-7', 'sop' => 'prakualifikasi', 'tanggal' => '2020-04-01',
    'paket' => ['nama' => 'Gedung Contoh', 'pagu' => 850000000],
    'fakta' => ['jumlah_peserta' => 5, 'jumlah_lulus' => 3],
];
$decisions = json_decode(post('/evaluasi', $case), true)['hasil']['keputusan'];
foreach ($decisions as $decision) echo "{$decision['id']}: {$decision['nilai']}\n";
if ($papers = $decisions[0]['naskah']) {  // an empty `hanya` is refused
    file_put_contents('naskah.zip', post('/evaluasi/naskah.zip?hanya=' . implode(',', $papers), $case));
    (new PharData('naskah.zip'))->extractTo('naskah', null, true);
}
