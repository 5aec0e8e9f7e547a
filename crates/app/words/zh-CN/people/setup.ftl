hamlet-import = 从表格添加塆组
hamlet-import-hint = 要有“塆组”一栏。不止一个村的，再加“村”一栏；村重名的，加“乡镇”
staff-import = 从表格添加干部
staff-import-text = 请先预览每个人的职务，确认后才会保存。任职从今天算起。保存后请打印设密码的纸条。
staff-import-hint = 要有“村”（或“单位”）、“姓名”、“职务”三栏；村重名的，加“乡镇”。别的栏不存
staff-import-new = 新开账号：{ $n }人
staff-import-with-slips = 导入并打印设密码的纸条
staff-import-document = 导入的干部名单
setup-import-existing = 已存在，不作修改
row-error-place-outside = 第{ $row }行第{ $column }列：您管的地方里没有“{ $found }”，或者它不在这一行写的乡镇。
row-error-place-ambiguous = 第{ $row }行第{ $column }列：叫“{ $found }”的不止一个，请加一栏“乡镇”。
row-error-name-repeated = 第{ $row }行：“{ $found }”在第{ $other }行写过了。
row-error-village-missing = 第{ $row }行：不知道“{ $found }”是哪个村的，请在“村”一栏写上。
county-create-exists = 已经有{ $name }了
county-create-sqlite = 一个 SQLite 文件只放一个县；几个县要用 PostgreSQL
county-create-needs-host = 几个县靠域名区分，请用 --host 写明
county-create-other-lacks-host = { $name }还没有域名，请先用 `wugong county host` 设好
county-create-host-taken = { $name }已经用了这个域名，请用 --host 换一个
county-create-file-refused = 地方表没有收下：
county-create-file-unreadable = 读不了文件 { $name }
county-create-hidden = 什么也没建。确定用这个文件，请加上 --accept-hidden
county-create-made = { $name }建好了，共{ $n }个地方。
county-create-steps =
    启动：wugong serve；用安装包装的：systemctl start wugong
    第一位干部：{ $officer }，用户名 `{ $login }`
    设密码：{ $link }
county-create-next =
    链接七天内有效，只能用一次。它能进县里干部的账号，请亲手交给本人。
    登录后，第一页会建议答复期限，可以改了再用。
staff-import-self = 第{ $row }行和您同名。自己的任职请别人来办，同名的人请单独添。
